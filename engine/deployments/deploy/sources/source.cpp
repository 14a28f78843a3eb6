#include "deploy/sources/source.h"

#include "deploy/sources/readers.h"

#include <array>

namespace halab::deploy {

std::span<const DeploymentSource> deploymentSources()
{
    static constexpr std::array table{
        DeploymentSource{.name = "kubernetes", .read = readKubernetes},
        DeploymentSource{.name = "compose", .read = readCompose},
        DeploymentSource{.name = "docker", .read = readDocker},
        DeploymentSource{.name = "debian", .read = readDebian},
        DeploymentSource{.name = "plain", .read = readStandaloneConfigs},
    };
    return table;
}

} // namespace halab::deploy
