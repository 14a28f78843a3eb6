#include "deploy/sources/kubernetes/operator/operator_keys.h"

#include "base/text.h"

#include <algorithm>
#include <array>
#include <string_view>

namespace halab::deploy::kubernetes {

namespace {

/// The space-separated keys that the operator accepts in a map.
struct OperatorSection {
    std::string_view name; ///< The key of the map, or of the list that holds it. Empty for the root.
    std::string_view keys;
    std::string_view laterKeys; ///< Accepted by OperatorRelease::Current only.
};

/// prometheus-operator 0.87.1 and 0.93.0, pkg/alertmanager/types.go. The operator takes all other maps as they are, or
/// knows all of their keys.
constexpr auto operatorSections = std::to_array<OperatorSection>({
    {"", "global inhibit_rules mute_time_intervals receivers route templates time_intervals", ""},
    {"authorization", "credentials credentials_file type", ""},
    {"basic_auth", "password password_file username", ""},
    {"discord_configs", "avatar_url content http_config message send_resolved title username webhook_url", ""},
    {"email_configs",
        "auth_identity auth_password auth_password_file auth_secret auth_username from headers hello html "
        "require_tls send_resolved smarthost text tls_config to",
        "auth_secret_file force_implicit_tls threading"},
    {"global",
        "hipchat_api_url hipchat_auth_token http_config jira_api_url opsgenie_api_key opsgenie_api_key_file "
        "opsgenie_api_url pagerduty_url resolve_timeout rocketchat_api_url rocketchat_token "
        "rocketchat_token_file rocketchat_token_id rocketchat_token_id_file slack_api_url slack_api_url_file "
        "smtp_auth_identity smtp_auth_password smtp_auth_password_file smtp_auth_secret smtp_auth_username "
        "smtp_from smtp_hello smtp_require_tls smtp_smarthost smtp_tls_config telegram_api_url "
        "victorops_api_key victorops_api_key_file victorops_api_url webex_api_url wechat_api_corp_id "
        "wechat_api_secret wechat_api_url",
        "mattermost_webhook_url mattermost_webhook_url_file slack_app_token slack_app_token_file "
        "slack_app_url smtp_auth_secret_file smtp_force_implicit_tls telegram_bot_token "
        "telegram_bot_token_file wechat_api_secret_file"},
    {"http_config",
        "authorization basic_auth bearer_token bearer_token_file enable_http2 follow_redirects no_proxy "
        "oauth2 proxy_connect_header proxy_from_environment proxy_url tls_config",
        "http_headers"},
    {"incidentio_configs", "",
        "alert_source_token alert_source_token_file http_config max_alerts send_resolved timeout url url_file"},
    {"inhibit_rules", "equal source_match source_match_re source_matchers target_match target_match_re target_matchers",
        ""},
    {"jira_configs",
        "api_url description fields http_config issue_type labels priority project reopen_duration "
        "reopen_transition resolve_transition send_resolved summary wont_fix_resolution",
        "api_type"},
    {"mattermost_configs", "",
        "attachments author_icon author_link author_name channel color fallback fields footer footer_icon "
        "http_config icon_emoji icon_url image_url pretext priority props send_resolved text thumb_url title "
        "title_link username webhook_url webhook_url_file"},
    {"msteams_configs", "http_config send_resolved summary text title webhook_url", ""},
    {"msteamsv2_configs", "http_config send_resolved text title webhook_url webhook_url_file", ""},
    {"oauth2",
        "client_id client_secret client_secret_file endpoint_params no_proxy proxy_connect_header "
        "proxy_from_environment proxy_url scopes tls_config token_url",
        ""},
    {"opsgenie_configs",
        "actions api_key api_key_file api_url description details entity http_config message note priority "
        "responders send_resolved source tags update_alerts",
        ""},
    {"pagerduty_configs",
        "class client client_url component description details group http_config images links routing_key "
        "routing_key_file send_resolved service_key service_key_file severity source url",
        "timeout"},
    {"pushover_configs",
        "device expire html http_config message monospace priority retry send_resolved sound title token "
        "token_file ttl url url_title user_key user_key_file",
        ""},
    {"receivers",
        "discord_configs email_configs jira_configs msteams_configs msteamsv2_configs name opsgenie_configs "
        "pagerduty_configs pushover_configs rocketchat_configs slack_configs sns_configs telegram_configs "
        "victorops_configs webex_configs webhook_configs wechat_configs",
        "incidentio_configs mattermost_configs"},
    {"rocketchat_configs",
        "actions api_url channel color emoji fields http_config icon_url image_url link_names send_resolved "
        "short_fields text thumb_url title title_link token token_file token_id token_id_file",
        ""},
    {"route",
        "active_time_intervals continue group_by group_interval group_wait match match_re matchers "
        "mute_time_intervals receiver repeat_interval routes",
        ""},
    {"slack_configs",
        "actions api_url api_url_file callback_id channel color fallback fields footer http_config icon_emoji "
        "icon_url image_url link_names mrkdwn_in pretext send_resolved short_fields text thumb_url title "
        "title_link username",
        "app_token app_token_file app_url message_text timeout update_message"},
    {"sns_configs",
        "api_url attributes http_config message phone_number send_resolved sigv4 subject target_arn topic_arn",
        "use_aws_http_client"},
    {"telegram_configs",
        "api_url bot_token bot_token_file chat_id disable_notifications http_config message message_thread_id "
        "parse_mode send_resolved",
        "chat_id_file"},
    {"tls_config", "ca_file cert_file insecure_skip_verify key_file max_version min_version server_name", ""},
    {"victorops_configs",
        "api_key api_key_file api_url custom_fields entity_display_name http_config message_type "
        "monitoring_tool routing_key send_resolved state_message",
        ""},
    {"webex_configs", "api_url http_config message room_id send_resolved", ""},
    {"webhook_configs", "http_config max_alerts send_resolved timeout url url_file", "payload"},
    {"wechat_configs",
        "agent_id api_secret api_url corp_id http_config message message_type send_resolved to_party to_tag "
        "to_user",
        "api_secret_file"},
});

const OperatorSection* findOperatorSection(std::string_view name)
{
    const std::string_view type = name == "routes" ? "route" : name == "smtp_tls_config" ? "tls_config" : name;
    const auto* found = std::ranges::find(operatorSections, type, &OperatorSection::name);
    return found == operatorSections.end() ? nullptr : found;
}

const yaml::Node* findRefusedKey(const yaml::Node& node, std::string_view section, OperatorRelease release)
{
    if (findOperatorSection(section) == nullptr)
        return nullptr;
    for (const yaml::Node& item : node.items)
        if (const yaml::Node* key = findRefusedKey(item, section, release))
            return key;
    for (const auto& [key, value] : node.members) {
        if (isRefusedByOperator(section, key.scalar, release))
            return &key;
        if (const yaml::Node* nested = findRefusedKey(value, key.scalar, release))
            return nested;
    }
    return nullptr;
}

} // namespace

bool isRefusedByOperator(std::string_view section, const std::string& key, OperatorRelease release)
{
    const OperatorSection* known = findOperatorSection(section);
    return known != nullptr && !std::ranges::contains(splitAt(known->keys, ' '), key) &&
        (release == OperatorRelease::Oldest || !std::ranges::contains(splitAt(known->laterKeys, ' '), key));
}

const yaml::Node* findKeyRefusedByOperator(const yaml::Node& configuration, OperatorRelease release)
{
    return findRefusedKey(configuration, {}, release);
}

} // namespace halab::deploy::kubernetes
