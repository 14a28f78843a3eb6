#include "prometheus/config/remote_keys.h"

#include "base/ascii.h"
#include "prometheus/config/client_keys.h"
#include "prometheus/config/idle_keys.h"

#include <algorithm>
#include <array>

namespace halab::prometheus {

namespace {

Complaint checkRemoteWrite(const RemoteWriteConfig& config, const Traits& traits)
{
    if (config.url.empty())
        return {"url for remote_write is empty"};
    if (auto complaint = checkRemoteHeaders(config.headers); !complaint.text.empty())
        return complaint;
    static constexpr std::array<std::string_view, 2> messages{
        "prometheus.WriteRequest", "io.prometheus.write.v2.Request"};
    if (traits.knows(v2_54) && std::ranges::find(messages, config.protobufMessage) == messages.end())
        return {"invalid protobuf_message value: unknown remote write protobuf message " + config.protobufMessage +
                ", supported: prometheus.WriteRequest, io.prometheus.write.v2.Request",
            "protobuf_message"};
    return {};
}

/// Rejects sigv4 in combination with another authentication method.
Complaint checkSigner(const RemoteWriteConfig& config, const Traits& traits)
{
    const auto& client = config.client;
    const char* other = client.basicAuth ? "basic_auth"
        : client.authorization           ? "authorization"
        : client.oauth2                  ? "oauth2"
                                         : nullptr;
    if (!config.sigv4 || !other)
        return {};
    return traits.knows(v3_0)
        ? Complaint("at most one of basic_auth, authorization, oauth2, or sigv4 must be configured. "
                    "Currently configured: [" +
              std::string(other) + " sigv4]")
        : Complaint("at most one of basic_auth, authorization, oauth2, & sigv4 must be configured");
}

Complaint checkQueue(const QueueConfig& queue)
{
    const auto wrong = [](const char* key, const char* must) {
        return Complaint(std::string("remote write queue ") + key + " must " + must, key);
    };
    for (const auto& [key, value] : {std::pair{"max_shards", queue.maxShards}, {"min_shards", queue.minShards},
             {"max_samples_per_send", queue.maxSamplesPerSend}, {"capacity", queue.capacity}})
        if (value <= 0)
            return wrong(key, "be positive");
    if (queue.minShards > queue.maxShards)
        return wrong("min_shards", "not be greater than max_shards");
    return queue.maxBackoff < queue.minBackoff ? wrong("max_backoff", "not be less than min_backoff") : Complaint();
}

void setDefaults(RemoteWriteConfig& config, const Traits& traits)
{
    config.client.enableHttp2 = !traits.knows(v3_0);
    config.metadata.maxSamplesPerSend = traits.knows(v2_44) ? 2000 : 500;
    if (traits.knows(v2_44))
        return;
    config.queue.capacity = 2500;
    config.queue.maxShards = 200;
    config.queue.maxSamplesPerSend = 500;
}

} // namespace

Complaint checkRemoteHeaders(const std::map<std::string, std::string>& headers)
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
        if (std::ranges::find(reserved, name) != reserved.end())
            return {header + " is a reserved header. It must not be changed", "headers"};
    }
    return {};
}

void keysOf(Keys& keys, QueueConfig& queue)
{
    keys.integer("capacity", queue.capacity);
    keys.integer("max_shards", queue.maxShards);
    keys.integer("min_shards", queue.minShards);
    keys.integer("max_samples_per_send", queue.maxSamplesPerSend);
    keys.duration("batch_send_deadline", queue.batchSendDeadline);
    keys.duration("min_backoff", queue.minBackoff);
    keys.duration("max_backoff", queue.maxBackoff);
    keys.boolean("retry_on_http_429", queue.retryOnRateLimit);
    keys.duration(Key("sample_age_limit").from(250), queue.sampleAgeLimit);
    if (keys.traits().knows(v3_12))
        keys.check([&queue] { return checkQueue(queue); });
}

void keysOf(Keys& keys, MetadataConfig& metadata)
{
    keys.boolean(Key("send").always(), metadata.send);
    keys.duration(Key("send_interval").always(), metadata.sendInterval);
    keys.integer("max_samples_per_send", metadata.maxSamplesPerSend);
}

void keysOf(Keys& keys, RemoteWriteConfig& config)
{
    if (keys.isNew())
        setDefaults(config, keys.traits());
    keys.url(Key("url").always(), config.url);
    keys.duration("remote_timeout", config.remoteTimeout);
    keys.textsByName("headers", config.headers);
    keys.relabels(
        "write_relabel_configs", config.writeRelabelConfigs, "empty or null relabeling rule in remote write config");
    keys.text("name", config.name);
    keys.boolean("send_exemplars", config.sendExemplars);
    keys.boolean("send_native_histograms", config.sendNativeHistograms);
    keys.boolean(Key("round_robin_dns").from(301), config.roundRobinDns);
    keys.text(Key("protobuf_message").from(254), config.protobufMessage);
    keys.idleSwitch(Key("failed_request_logging").from(315));
    keys.check([&config, &keys] { return checkRemoteWrite(config, keys.traits()); });
    clientKeys(keys, config.client);
    keys.block("queue_config", "config.QueueConfig", config.queue);
    keys.block("metadata_config", "config.MetadataConfig", config.metadata);
    keys.block(Key("sigv4"), "sigv4.plain", config.sigv4);
    keys.opaque(Key("azuread").from(248).idle());
    keys.opaque(Key("google_iam").from(255).idle());
    keys.check([&config, &keys] { return checkSigner(config, keys.traits()); });
}

} // namespace halab::prometheus
