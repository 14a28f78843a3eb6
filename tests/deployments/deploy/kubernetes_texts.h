#pragma once

// A small Kubernetes manifest for tests, and helpers to modify and read it.

#include "deploy/sources/source.h"

#include <algorithm>
#include <string>
#include <string_view>

namespace halab::test::deployed {

/// Returns `manifest` with the comment "# <marker>" replaced by `text`, at the comment's indentation.
inline std::string insertAtMarker(std::string manifest, const std::string& marker, std::string_view text)
{
    const auto at = manifest.find("# " + marker);
    const auto line = manifest.rfind('\n', at) + 1;
    const std::string indent = manifest.substr(line, at - line);
    std::string out;
    while (!text.empty()) {
        const auto end = std::min(text.find('\n'), text.size());
        out += (out.empty() ? "" : indent) + std::string(text.substr(0, end)) + "\n";
        text.remove_prefix(std::min(end + 1, text.size()));
    }
    return manifest.replace(at, manifest.find('\n', at) + 1 - at, out);
}

/// Two Alertmanagers behind a headless Service. The YAML comments are markers for insertAtMarker().
inline const std::string alertmanagerPairManifest = R"(apiVersion: v1
kind: Service
metadata: {name: alertmanager, namespace: monitoring}
spec:
  clusterIP: None
  selector: {app: alertmanager}
  ports: [{name: web, port: 9093}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: alertmanager
  namespace: monitoring
spec:
  replicas: 2
  serviceName: alertmanager
  template:
    metadata: {labels: {app: alertmanager}}
    spec:
      # pod
      containers:
      - name: alertmanager
        image: quay.io/prometheus/alertmanager:v0.28.1
        args:
        - --storage.path=/alertmanager
        - --cluster.peer=alertmanager-0.alertmanager:9094
        # args
        ports: [{name: web, containerPort: 9093}, {name: gossip, containerPort: 9094}]
        # container
  # set
)";

inline halab::deploy::DeploymentInput readManifestFiles(std::map<std::string, std::string> files)
{
    return halab::deploy::readDeployment(std::move(files));
}
inline halab::deploy::Deployment readManifest(std::string text)
{
    return readManifestFiles({{"all.yaml", std::move(text)}}).deployment;
}

} // namespace halab::test::deployed
