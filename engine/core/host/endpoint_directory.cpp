#include "host/endpoint_directory.h"

namespace halab {

std::string endpointHostName(const Network& network, const Endpoint& endpoint)
{
    if (const auto* directory = dynamic_cast<const EndpointDirectory*>(&network)) {
        if (auto host = directory->hostAt(endpoint); !host.empty())
            return host;
    }
    const auto address = endpoint.port == 0 ? fail(ErrorKind::NotFound, {}) : IpAddress::parse(endpoint.host);
    return address ? network.nameOf({*address, endpoint.port}) : endpoint.host;
}

bool speaksPlainly(const Network& network, const Endpoint& endpoint)
{
    const auto* directory = dynamic_cast<const EndpointDirectory*>(&network);
    return directory && directory->speaksPlainly(endpoint);
}

} // namespace halab
