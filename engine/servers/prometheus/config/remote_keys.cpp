#include "prometheus/config/remote_keys.h"

#include "base/ascii.h"
#include "prometheus/config/client_keys.h"
#include "prometheus/config/ignored_keys.h"

#include <algorithm>
#include <array>

namespace halab::prometheus {

namespace {

BlockError checkRemoteWrite(const RemoteWriteConfig& config, const Traits& traits)
{
    if (config.url.empty())
        return {"url for remote_write is empty"};
    if (auto error = checkRemoteHeaders(config.headers); !error.text.empty())
        return error;
    static constexpr std::array<std::string_view, 2> messages{
        "prometheus.WriteRequest", "io.prometheus.write.v2.Request"};
    if (traits.isAtLeast(v2_54) && !std::ranges::contains(messages, config.protobufMessage))
        return {"invalid protobuf_message value: unknown remote write protobuf message " + config.protobufMessage +
                ", supported: prometheus.WriteRequest, io.prometheus.write.v2.Request",
            "protobuf_message"};
    return {};
}

/// Rejects sigv4 in combination with another authentication method.
BlockError checkSigv4IsExclusive(const RemoteWriteConfig& config, const Traits& traits)
{
    const auto& client = config.client;
    const char* otherAuth = client.basicAuth ? "basic_auth"
        : client.authorization               ? "authorization"
        : client.oauth2                      ? "oauth2"
                                             : nullptr;
    if (!config.sigv4 || !otherAuth)
        return {};
    return traits.isAtLeast(v3_0)
        ? BlockError("at most one of basic_auth, authorization, oauth2, or sigv4 must be configured. "
                     "Currently configured: [" +
              std::string(otherAuth) + " sigv4]")
        : BlockError("at most one of basic_auth, authorization, oauth2, & sigv4 must be configured");
}

BlockError checkQueue(const QueueConfig& queue)
{
    const auto makeError = [](const char* key, const char* requirement) {
        return BlockError(std::string("remote write queue ") + key + " must " + requirement, key);
    };
    for (const auto& [key, value] : {std::pair{"max_shards", queue.maxShards}, {"min_shards", queue.minShards},
             {"max_samples_per_send", queue.maxSamplesPerSend}, {"capacity", queue.capacity}})
        if (value <= 0)
            return makeError(key, "be positive");
    if (queue.minShards > queue.maxShards)
        return makeError("min_shards", "not be greater than max_shards");
    return queue.maxBackoff < queue.minBackoff ? makeError("max_backoff", "not be less than min_backoff")
                                               : BlockError();
}

void setReleaseDefaults(RemoteWriteConfig& config, const Traits& traits)
{
    config.client.enableHttp2 = !traits.isAtLeast(v3_0);
    config.metadata.maxSamplesPerSend = traits.isAtLeast(v2_44) ? 2000 : 500;
    if (traits.isAtLeast(v2_44))
        return;
    config.queue.capacity = 2500;
    config.queue.maxShards = 200;
    config.queue.maxSamplesPerSend = 500;
}

} // namespace

BlockError checkRemoteHeaders(const std::map<std::string, std::string>& headers)
{
    static constexpr std::array<std::string_view, 13> reserved{"host", "content-encoding", "content-length",
        "content-type", "user-agent", "connection", "keep-alive", "proxy-authenticate", "proxy-authorization",
        "www-authenticate", "accept-encoding", "x-prometheus-remote-write-version", "x-prometheus-remote-read-version"};
    for (const auto& [header, value] : headers) {
        const std::string name = lowerAscii(header);
        if (name == "authorization")
            return {
                "authorization header must be changed via the basic_auth, authorization, oauth2, or sigv4 parameter",
                "headers"};
        if (std::ranges::contains(reserved, name))
            return {header + " is a reserved header. It must not be changed", "headers"};
    }
    return {};
}

void keysOf(ConfigVisitor& keys, QueueConfig& queue)
{
    keys.integer("capacity", queue.capacity);
    keys.integer("max_shards", queue.maxShards);
    keys.integer("min_shards", queue.minShards);
    keys.integer("max_samples_per_send", queue.maxSamplesPerSend);
    keys.duration("batch_send_deadline", queue.batchSendDeadline);
    keys.duration("min_backoff", queue.minBackoff);
    keys.duration("max_backoff", queue.maxBackoff);
    keys.boolean("retry_on_http_429", queue.retryOnRateLimit);
    keys.duration(ConfigKey("sample_age_limit").addedIn(250), queue.sampleAgeLimit);
    if (keys.traits().isAtLeast(v3_12))
        keys.addValidator([&queue] { return checkQueue(queue); });
}

void keysOf(ConfigVisitor& keys, MetadataConfig& metadata)
{
    keys.boolean(ConfigKey("send").alwaysPrinted(), metadata.send);
    keys.duration(ConfigKey("send_interval").alwaysPrinted(), metadata.sendInterval);
    keys.integer("max_samples_per_send", metadata.maxSamplesPerSend);
}

void keysOf(ConfigVisitor& keys, RemoteWriteConfig& config)
{
    if (keys.isNewBlock())
        setReleaseDefaults(config, keys.traits());
    keys.url(ConfigKey("url").alwaysPrinted(), config.url);
    keys.duration("remote_timeout", config.remoteTimeout);
    keys.stringMap("headers", config.headers);
    keys.relabelConfigs(
        "write_relabel_configs", config.writeRelabelConfigs, "empty or null relabeling rule in remote write config");
    keys.text("name", config.name);
    keys.boolean("send_exemplars", config.sendExemplars);
    keys.boolean("send_native_histograms", config.sendNativeHistograms);
    keys.boolean(ConfigKey("round_robin_dns").addedIn(301), config.roundRobinDns);
    keys.text(ConfigKey("protobuf_message").addedIn(254), config.protobufMessage);
    keys.ignoredBoolean(ConfigKey("failed_request_logging").addedIn(315));
    keys.addValidator([&config, &keys] { return checkRemoteWrite(config, keys.traits()); });
    visitClientKeys(keys, config.client);
    keys.block("queue_config", "config.QueueConfig", config.queue);
    keys.block("metadata_config", "config.MetadataConfig", config.metadata);
    keys.block(ConfigKey("sigv4"), "sigv4.plain", config.sigv4);
    keys.opaque(ConfigKey("azuread").addedIn(248).ignored());
    keys.opaque(ConfigKey("google_iam").addedIn(255).ignored());
    keys.addValidator([&config, &keys] { return checkSigv4IsExclusive(config, keys.traits()); });
}

} // namespace halab::prometheus
