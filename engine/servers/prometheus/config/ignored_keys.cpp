#include "prometheus/config/ignored_keys.h"

#include "base/ascii.h"
#include "base/gotext.h"
#include "prometheus/config/client_keys.h"
#include "prometheus/config/remote_keys.h"

#include <algorithm>
#include <array>
#include <set>

namespace halab::prometheus {

namespace {

BlockError checkOtlp(const OtlpConfig& otlp, const Traits& traits)
{
    static constexpr std::array<std::string_view, 4> strategies{
        "", "UnderscoreEscapingWithSuffixes", "NoUTF8EscapingWithSuffixes", "NoTranslation"};
    const bool isNewerStrategy =
        otlp.translationStrategy == "UnderscoreEscapingWithoutSuffixes" && traits.isAtLeast(v3_6);
    if (!isNewerStrategy && !std::ranges::contains(strategies, otlp.translationStrategy))
        return {"unsupported OTLP translation strategy " + goQuote(otlp.translationStrategy)};
    if (otlp.promoteAllResourceAttributes && !otlp.promoteResourceAttributes.empty())
        return {"'promote_all_resource_attributes' and 'promote_resource_attributes' cannot be configured "
                "simultaneously"};
    if (!otlp.promoteAllResourceAttributes && !otlp.ignoreResourceAttributes.empty())
        return {"'ignore_resource_attributes' cannot be configured unless 'promote_all_resource_attributes' is true"};
    std::set<std::string> seen;
    for (const std::string& attribute : otlp.promoteResourceAttributes) {
        static constexpr char errorPrefix[] = "invalid 'promote_resource_attributes': ";
        if (attribute.empty())
            return {std::string(errorPrefix) + "empty promoted OTel resource attribute"};
        if (!seen.insert(attribute).second)
            return {std::string(errorPrefix) + "duplicated promoted OTel resource attribute " + goQuote(attribute)};
    }
    return {};
}

BlockError checkTracing(const TracingConfig& tracing)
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

void keysOf(ConfigVisitor& keys, RuntimeConfig& runtime)
{
    // Before 3.15 the entire block is already marked as ignored.
    keys.integer(keys.traits().isAtLeast(v3_15) ? ConfigKey("gogc").ignored() : ConfigKey("gogc"), runtime.gogc);
    keys.text(ConfigKey("log_level").addedIn(315), runtime.logLevel);
    keys.addValidator([&level = runtime.logLevel] {
        static constexpr std::array<std::string_view, 5> levels{"", "debug", "info", "warn", "error"};
        level = lowerAscii(level);
        return std::ranges::contains(levels, level)
            ? BlockError()
            : BlockError("unrecognized log level " + goQuote(level), "log_level");
    });
}

void keysOf(ConfigVisitor& keys, OtlpConfig& otlp)
{
    keys.boolean("promote_all_resource_attributes", otlp.promoteAllResourceAttributes);
    keys.stringList("promote_resource_attributes", otlp.promoteResourceAttributes);
    keys.stringList("ignore_resource_attributes", otlp.ignoreResourceAttributes);
    keys.text("translation_strategy", otlp.translationStrategy);
    keys.boolean("keep_identifying_resource_attributes", otlp.keepIdentifyingResourceAttributes);
    keys.boolean("convert_histograms_to_nhcb", otlp.convertHistogramsToNhcb);
    keys.boolean(ConfigKey("promote_scope_metadata").addedIn(306), otlp.promoteScopeMetadata);
    keys.boolean(ConfigKey("label_name_underscore_sanitization").addedIn(308), otlp.sanitizesUnderscores);
    keys.boolean(ConfigKey("label_name_preserve_multiple_underscores").addedIn(308), otlp.preservesMultipleUnderscores);
    keys.addValidator([&otlp, &keys] { return checkOtlp(otlp, keys.traits()); });
}

void keysOf(ConfigVisitor& keys, TracingConfig& tracing)
{
    keys.text("client_type", tracing.clientType);
    keys.text("endpoint", tracing.endpoint);
    keys.number("sampling_fraction", tracing.samplingFraction);
    keys.boolean("insecure", tracing.insecure);
    keys.block("tls_config", "config.plain", tracing.tls);
    keys.stringMap("headers", tracing.headers);
    keys.text("compression", tracing.compression);
    keys.duration("timeout", tracing.timeout);
    keys.addValidator([&tracing] { return checkTracing(tracing); });
}

void keysOf(ConfigVisitor& keys, Sigv4Config& sigv4)
{
    keys.text("region", sigv4.region);
    keys.text("access_key", sigv4.accessKey);
    keys.secret("secret_key", sigv4.secretKey);
    keys.text("profile", sigv4.profile);
    keys.text("role_arn", sigv4.roleArn);
    keys.text(ConfigKey("external_id").addedIn(313).ignored(), keys.scratchValue());
    keys.ignoredBoolean(ConfigKey("use_fips_sts_endpoint").addedIn(313));
}

void keysOf(ConfigVisitor& keys, RemoteReadConfig& config)
{
    keys.url(ConfigKey("url").alwaysPrinted(), config.url);
    keys.duration("remote_timeout", config.remoteTimeout);
    keys.unsignedInteger(ConfigKey("chunked_read_limit").addedIn(255), config.chunkedReadLimit);
    keys.stringMap("headers", config.headers);
    keys.boolean("read_recent", config.readRecent);
    keys.text("name", config.name);
    visitClientKeys(keys, config.client);
    keys.labels("required_matchers", config.requiredMatchers, "model.LabelSet");
    keys.boolean("filter_external_labels", config.filterExternalLabels);
    keys.addValidator([&config] {
        return config.url.empty() ? BlockError("url for remote_read is empty") : checkRemoteHeaders(config.headers);
    });
}

} // namespace halab::prometheus
