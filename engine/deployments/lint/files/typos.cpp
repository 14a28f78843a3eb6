#include "lint/files/typos.h"

#include "base/ascii.h"
#include "base/spelling.h"

#include <algorithm>
#include <array>
#include <string>

namespace halab::lint {

namespace {

/// Short keys are left out, because a new key could differ from them by one letter.
constexpr auto commonKeys = std::to_array<std::string_view>({"active_time_intervals", "alert_relabel_configs",
    "alerting", "alertmanagers", "annotations", "api_url", "auth_password", "auth_username", "basic_auth", "channel",
    "continue", "email_configs", "evaluation_interval", "external_labels", "group_by", "group_interval", "group_wait",
    "http_config", "inhibit_rules", "job_name", "keep_firing_for", "matchers", "metric_relabel_configs", "metrics_path",
    "mute_time_intervals", "pagerduty_configs", "path_prefix", "receiver", "receivers", "relabel_configs",
    "repeat_interval", "replacement", "require_tls", "resolve_timeout", "routing_key", "rule_files", "scrape_configs",
    "scrape_interval", "scrape_timeout", "send_resolved", "slack_api_url", "slack_configs", "smarthost",
    "smtp_smarthost", "source_labels", "source_matchers", "static_configs", "target_label", "target_matchers",
    "targets", "telegram_configs", "templates", "time_intervals", "tls_config", "webhook_configs"});

std::string withoutWordBreaks(std::string_view key)
{
    std::string out = lowerAscii(std::string(key));
    std::erase_if(out, [](char c) { return c == '_' || c == '-'; });
    return out;
}

} // namespace

bool isMistypedKey(std::string_view key)
{
    const std::string letters = withoutWordBreaks(key);
    return !std::ranges::contains(commonKeys, key) && std::ranges::any_of(commonKeys, [&](std::string_view known) {
        return differsByOneTypo(letters, withoutWordBreaks(known));
    });
}

} // namespace halab::lint
