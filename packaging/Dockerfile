# A container image of etcdtui: docker build -f packaging/Dockerfile -t etcdtui .
FROM python:3.15-slim-bookworm AS build
WORKDIR /src
COPY . .
RUN pip install -r requirements/build.txt
# For --version, because the context has no git history.
ARG ETCDTUI_COMMIT
# etcdtui comes first, because pip does not add to an existing /app/bin.
RUN pip install --no-build-isolation --no-deps --target /app .
RUN pip install --no-build-isolation --no-deps --target /app -r requirements/release.txt

FROM python:3.15-slim-bookworm
RUN useradd --create-home --uid 1000 etcdtui
COPY --from=build /app /app
ENV PYTHONPATH=/app PATH=/app/bin:$PATH TERM=xterm-256color
USER etcdtui
WORKDIR /home/etcdtui
ENTRYPOINT ["etcdtui"]
