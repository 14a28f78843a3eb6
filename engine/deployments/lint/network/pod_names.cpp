#include "lint/network/pod_names.h"

#include <algorithm>

namespace halab::lint {

const deploy::ServiceFrontend* findGoverningService(
    const deploy::Deployment& deployment, const deploy::DeployedServer& pod)
{
    const deploy::ServiceFrontend* out = nullptr;
    for (const std::string& name : pod.names) // the last name has the namespace, if the files give one
        for (const deploy::ServiceFrontend& service : deployment.frontends)
            if (const auto dot = name.find('.'); dot != std::string::npos && service.site == pod.site &&
                !service.isProxy && std::ranges::contains(service.names, name.substr(dot + 1)))
                out = &service;
    return out;
}

} // namespace halab::lint
