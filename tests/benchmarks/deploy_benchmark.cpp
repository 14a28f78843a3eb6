// Measures the CPU time needed to read a deployment.
//
//     benchmark_deploy [PATH...]     default: 1,000 manifests of typical services and one HA pair

#include "deploy/sources/source.h"
#include "host/world.h"

#include <algorithm>
#include <cstdio>
#include <ctime>
#include <string>
#include <vector>

using namespace halab;
using namespace halab::deploy;

namespace {

constexpr int manifestCount = 1000;

/// Returns a Deployment, Service, PodDisruptionBudget or ConfigMap. Four consecutive indexes form one typical service.
std::string makeManifest(int index)
{
    const std::string name = "service-" + std::to_string(index / 4);
    const std::string head = "metadata:\n  name: " + name +
        "\n  namespace: shop\n  labels:\n    app.kubernetes.io/name: " + name +
        "\n    app.kubernetes.io/part-of: shop\n    team: checkout\n";
    const std::string selector = "    matchLabels:\n      app.kubernetes.io/name: " + name + "\n";
    switch (index % 4) {
    case 0: {
        std::string out = "apiVersion: apps/v1\nkind: Deployment\n" + head + "spec:\n  replicas: 3\n  selector:\n" +
            selector + "  template:\n    metadata:\n      labels:\n        app.kubernetes.io/name: " + name +
            "\n    spec:\n      containers:\n      - name: server\n        image: registry.example/" + name +
            ":1.2.3\n        args: [--listen=:8080, --log=json]\n        ports:\n        - {name: http, containerPort: "
            "8080}\n"
            "        readinessProbe:\n          httpGet: {path: /ready, port: http}\n        resources:\n"
            "          requests: {cpu: 100m, memory: 128Mi}\n          limits: {memory: 256Mi}\n        env:\n";
        for (int i = 0; i < 12; ++i)
            out += "        - name: SETTING_" + std::to_string(i) + "\n          value: \"a value of some length\"\n";
        return out;
    }
    case 1:
        return "apiVersion: v1\nkind: Service\n" + head + "spec:\n  selector:\n    app.kubernetes.io/name: " + name +
            "\n  ports:\n  - name: http\n    port: 80\n    targetPort: http\n";
    case 2:
        return "apiVersion: policy/v1\nkind: PodDisruptionBudget\n" + head +
            "spec:\n  maxUnavailable: 1\n  selector:\n" + selector;
    default: {
        std::string out = "apiVersion: v1\nkind: ConfigMap\n" + head + "data:\n  application.properties: |\n";
        for (int i = 0; i < 40; ++i)
            out += "    some.property.number" + std::to_string(i) + "=and what it is set to\n";
        return out;
    }
    }
}

InputFiles makeSampleFiles()
{
    InputFiles out;
    for (int i = 0; i < manifestCount; ++i)
        out.texts["shop/" + std::to_string(i / 4) + "/" + std::to_string(i % 4) + ".yaml"] = makeManifest(i);
    const std::string pairTemplate =
        "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: NAME, namespace: monitoring}\nspec:\n"
        "  replicas: 2\n  serviceName: NAME\n  template:\n    metadata: {labels: {app: NAME}}\n"
        "    spec: {containers: [{name: server, image: prom/NAME}]}\n";
    for (const std::string name : {"prometheus", "alertmanager"}) {
        std::string text = pairTemplate;
        for (auto at = text.find("NAME"); at != std::string::npos; at = text.find("NAME"))
            text.replace(at, 4, name);
        out.texts["monitoring/" + name + ".yaml"] = text;
    }
    return out;
}

} // namespace

int main(int count, char** arguments)
{
    InputFiles files = makeSampleFiles();
    if (count > 1) {
        const auto machine = makeMachineHost();
        auto collected =
            collectFiles(machine->host().disk(), std::vector<std::string>(arguments + 1, arguments + count));
        if (!collected) {
            std::fprintf(stderr, "%s\n", collected.error().toString().c_str());
            return 1;
        }
        files = std::move(*collected);
    }
    std::size_t bytes = 0;
    for (const auto& [name, text] : files.texts)
        bytes += text.size();

    std::vector<double> times;
    std::size_t servers = 0;
    for (int i = 0; i < 7; ++i) {
        const std::clock_t start = std::clock();
        servers = readDeployment(files).deployment.servers.size();
        times.push_back(1000.0 * static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC);
    }
    std::ranges::sort(times);
    std::printf("%zu files, %zu kB, %zu servers: %.0f ms of processor time (%.0f to %.0f)\n", files.texts.size(),
        bytes / 1000, servers, times[times.size() / 2], times.front(), times.back());
    return 0;
}
