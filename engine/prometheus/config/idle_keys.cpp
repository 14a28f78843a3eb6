#include "prometheus/config/idle_keys.h"

#include "base/ascii.h"
#include "base/gotext.h"
#include "prometheus/config/client_keys.h"
#include "prometheus/config/remote_keys.h"

#include <algorithm>
#include <array>
#include <set>

namespace halab::prometheus {

namespace {

Complaint checkOtlp(const OtlpConfig& otlp, const Traits& traits)
{
    static constexpr std::array<std::string_view, 4> strategies{
        "", "UnderscoreEscapingWithSuffixes", "NoUTF8EscapingWithSuffixes", "NoTranslation"};
    const bool isLater = otlp.translationStrategy == "UnderscoreEscapingWithoutSuffixes" && traits.knows(v3_6);
    if (!isLater && std::ranges::find(strategies, otlp.translationStrategy) == strategies.end())
        return {"unsupported OTLP translation strategy " + goQuote(otlp.translationStrategy)};
    if (otlp.promoteAllResourceAttributes && !otlp.promoteResourceAttributes.empty())
        return {"'promote_all_resource_attributes' and 'promote_resource_attributes' cannot be configured "
                "simultaneously"};
    if (!otlp.promoteAllResourceAttributes && !otlp.ignoreResourceAttributes.empty())
        return {"'ignore_resource_attributes' cannot be configured unless 'promote_all_resource_attributes' is true"};
    std::set<std::string> seen;
    for (const std::string& attribute : otlp.promoteResourceAttributes) {
        static constexpr char head[] = "invalid 'promote_resource_attributes': ";
        if (attribute.empty())
            return {std::string(head) + "empty promoted OTel resource attribute"};
        if (!seen.insert(attribute).second)
            return {std::string(head) + "duplicated promoted OTel resource attribute " + goQuote(attribute)};
    }
    return {};
}

Complaint checkTracing(const TracingConfig& tracing)
{
    if (tracing.clientType != "http" && tracing.clientType != "grpc")
        return {"expected tracing client type to be to be http or grpc, but got " + tracing.clientType};
    if (tracing.endpoint.empty())
        return {"tracing endpoint must be set"};
    if (tracing.headers.contains("authorization"))
        return {"custom authorization header configuration is not yet supported"};
    if (!tracing.compression.empty() && tracing.compression != "gzip")
        return {"invalid compression type " + tracing.compression + " provided, valid options: gzip"};
    return {};
}

} // namespace

void keysOf(Keys& keys, RuntimeConfig& runtime)
{
    // Before 3.15 the entire block is already marked as ignored.
    keys.integer(keys.traits().knows(v3_15) ? Key("gogc").idle() : Key("gogc"), runtime.gogc);
    keys.text(Key("log_level").from(315), runtime.logLevel);
    keys.check([&level = runtime.logLevel] {
        static constexpr std::array<std::string_view, 5> levels{"", "debug", "info", "warn", "error"};
        level = lowerAscii(level);
        return std::ranges::find(levels, level) != levels.end()
            ? Complaint()
            : Complaint("unrecognized log level " + goQuote(level), "log_level");
    });
}

void keysOf(Keys& keys, OtlpConfig& otlp)
{
    keys.boolean("promote_all_resource_attributes", otlp.promoteAllResourceAttributes);
    keys.texts("promote_resource_attributes", otlp.promoteResourceAttributes);
    keys.texts("ignore_resource_attributes", otlp.ignoreResourceAttributes);
    keys.text("translation_strategy", otlp.translationStrategy);
    keys.boolean("keep_identifying_resource_attributes", otlp.keepIdentifyingResourceAttributes);
    keys.boolean("convert_histograms_to_nhcb", otlp.convertHistogramsToNhcb);
    keys.boolean(Key("promote_scope_metadata").from(306), otlp.promoteScopeMetadata);
    keys.boolean(Key("label_name_underscore_sanitization").from(308), otlp.sanitizesUnderscores);
    keys.boolean(Key("label_name_preserve_multiple_underscores").from(308), otlp.keepsUnderscores);
    keys.check([&otlp, &keys] { return checkOtlp(otlp, keys.traits()); });
}

void keysOf(Keys& keys, TracingConfig& tracing)
{
    keys.text("client_type", tracing.clientType);
    keys.text("endpoint", tracing.endpoint);
    keys.number("sampling_fraction", tracing.samplingFraction);
    keys.boolean("insecure", tracing.insecure);
    keys.block("tls_config", "config.plain", tracing.tls);
    keys.textsByName("headers", tracing.headers);
    keys.text("compression", tracing.compression);
    keys.duration("timeout", tracing.timeout);
    keys.check([&tracing] { return checkTracing(tracing); });
}

void keysOf(Keys& keys, Sigv4Config& sigv4)
{
    keys.text("region", sigv4.region);
    keys.text("access_key", sigv4.accessKey);
    keys.secret("secret_key", sigv4.secretKey);
    keys.text("profile", sigv4.profile);
    keys.text("role_arn", sigv4.roleArn);
    keys.text(Key("external_id").from(313).idle(), keys.note());
    keys.idleSwitch(Key("use_fips_sts_endpoint").from(313));
}

void keysOf(Keys& keys, RemoteReadConfig& config)
{
    keys.url(Key("url").always(), config.url);
    keys.duration("remote_timeout", config.remoteTimeout);
    keys.count(Key("chunked_read_limit").from(255), config.chunkedReadLimit);
    keys.textsByName("headers", config.headers);
    keys.boolean("read_recent", config.readRecent);
    keys.text("name", config.name);
    clientKeys(keys, config.client);
    keys.labels("required_matchers", config.requiredMatchers, "model.LabelSet");
    keys.boolean("filter_external_labels", config.filterExternalLabels);
    keys.check([&config] {
        return config.url.empty() ? Complaint("url for remote_read is empty") : checkRemoteHeaders(config.headers);
    });
}

} // namespace halab::prometheus
