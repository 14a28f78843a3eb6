#include "prometheus/services.h"

#include "host/endpoint_directory.h"

namespace halab::prometheus {

std::unique_ptr<outbound::Client> makeClient(const Services& services, outbound::ClientConfig config)
{
    const Options& options = services.options;
    return std::make_unique<outbound::Client>(services.host, services.client, std::move(config),
        outbound::ProgramHabits{
            .proxies = outbound::readProxyEnvironment(options.environment), .isEarly = !options.traits().isAtLeast(v2_50),
            .trustsRedirects = !options.traits().isAtLeast(v3_0)});
}

std::unique_ptr<outbound::Client> makeClient(
    const Services& services, outbound::ClientConfig config, const std::optional<Sigv4Config>& sigv4)
{
    if (!sigv4)
        return makeClient(services, std::move(config));
    const auto warn = [&](const char* message) { services.host.trace().log("warn", "config", message); };
    if (sigv4->accessKey.empty() || sigv4->secretKey.empty() || sigv4->region.empty())
        warn("sigv4 needs region, access_key and secret_key here: requests are not signed");
    else
        config.aws = outbound::AwsKeys{
            .accessKey = sigv4->accessKey, .secretKey = sigv4->secretKey, .region = sigv4->region, .service = "aps"};
    if (!sigv4->roleArn.empty() || !sigv4->profile.empty())
        warn("sigv4 ignores role_arn and profile here");
    return makeClient(services, std::move(config));
}

promql::Semantics semanticsOf(const Options& options)
{
    const auto& traits = options.traits();
    const bool isAhead = options.hasFeature("promql-3") && !traits.isAtLeast(v3_0);
    auto semantics = isAhead ? promql::Semantics::v3 : *traits.semantics;
    semantics.hasExperimentalFunctions = options.hasFeature("promql-experimental-functions");
    semantics.allowsDurationExpressions = semantics.allowsDurationExpressions || options.hasFeature("promql-duration-expr");
    return semantics;
}

std::string placeName(Network& network, const std::string& host, std::uint16_t port)
{
    return endpointHostName(network, {.host = host, .port = port});
}

} // namespace halab::prometheus
