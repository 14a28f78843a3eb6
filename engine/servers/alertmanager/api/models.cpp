#include "alertmanager/api/models.h"

#include "alertmanager/api/member_reader.h"
#include "base/ascii.h"
#include "base/gotext.h"
#include "base/url.h"

#include <cctype>
#include <utility>

namespace halab::alertmanager::api {

namespace {

/// Of the alert that is read; kept from one to the next for their memory.
struct Pairs {
    std::vector<model::Labels::View> labels, annotations;
};

PostableAlert readAlert(const JsonValue& value, const Traits& traits, Pairs& pairs, std::string& complaint)
{
    PostableAlert alert;
    alert.labelsGiven = false;
    pairs.labels.clear();
    pairs.annotations.clear();
    MemberReader own(traits, ""); // the outer struct has no name of its own, and is read first
    MemberReader embedded(traits, "Alert");
    value.forEachMember([&](std::string_view name, const JsonValue& member) {
        if (own.matchField(name, "annotations")) {
            own.read(member, pairs.annotations);
        } else if (own.matchField(name, "endsAt")) {
            own.read(member, alert.endsAt);
        } else if (own.matchField(name, "startsAt")) {
            own.read(member, alert.startsAt);
        } else if (embedded.matchField(name, "generatorURL")) {
            embedded.readUri(member, alert.generatorUrl);
        } else if (embedded.matchField(name, "labels")) {
            embedded.read(member, pairs.labels);
            alert.labelsGiven = !member.isNull();
        }
    });
    for (const auto& [name, text] : pairs.annotations)
        alert.annotations.insert_or_assign(alert.annotations.end(), std::string(name), text);
    alert.labels = model::Labels::fromViews(pairs.labels);
    if (complaint.empty())
        complaint = own.error().empty() ? embedded.error() : own.error();
    return alert;
}

bool isSchemeChar(char c, bool first)
{
    return isAsciiLetter(c) || (!first && (isAsciiDigit(c) || c == '+' || c == '-' || c == '.'));
}

} // namespace

bool isRequestUri(std::string_view text)
{
    for (const char c : text)
        if (static_cast<unsigned char>(c) < 0x20 || c == 0x7f)
            return false;
    auto rest = text;
    if (const auto colon = text.find_first_of(":/?#");
        colon != std::string_view::npos && colon > 0 && text[colon] == ':') {
        for (std::size_t i = 0; i < colon; ++i)
            if (!isSchemeChar(text[i], i == 0))
                return false;
        rest.remove_prefix(colon + 1);
        if (!rest.starts_with('/'))
            return true; // opaque
    }
    if (!rest.starts_with('/'))
        return false;
    if (rest.size() == text.size() || !rest.starts_with("//"))
        return isPercentEncoded(rest.substr(0, rest.find('?')));
    const auto authority = rest.substr(2, rest.find_first_of("/?", 2) - 2);
    const auto host = authority.substr(authority.rfind('@') == std::string_view::npos ? 0 : authority.rfind('@') + 1);
    if (host.find_first_of(" <>\"`{}|\\^") != std::string_view::npos)
        return false;
    const auto port = host.rfind(':');
    if (port != std::string_view::npos && host.find(']', port) == std::string_view::npos)
        if (host.find_first_not_of("0123456789", port + 1) != std::string_view::npos)
            return false;
    const auto path = rest.substr(2 + authority.size());
    return isPercentEncoded(path.substr(0, path.find('?')));
}

Checked<std::vector<PostableAlert>> readAlerts(std::string_view text, const Traits& traits)
{
    const JsonBody body(text, traits);
    if (auto refusal = validateBody(body, "alerts"))
        return std::unexpected(std::move(*refusal));
    const auto& value = body.value();
    std::vector<PostableAlert> alerts;
    if (!value.isNull() && !value.isArray())
        return std::unexpected(parseError(
            "alerts", "json: cannot unmarshal " + goKindName(value) + " into Go value of type models.PostableAlerts"));

    // First everything is read, then everything is checked.
    std::string complaint;
    Pairs pairs;
    value.forEachItem([&](const JsonValue& item) {
        if (!item.isNull() && !item.isObject() && complaint.empty())
            complaint = "json: cannot unmarshal " + goKindName(item) +
                " into Go value of type struct { Annotations models.LabelSet \"json:\\\"annotations,omitempty\\\"\"; "
                "EndsAt strfmt.DateTime \"json:\\\"endsAt,omitempty\\\"\"; StartsAt strfmt.DateTime "
                "\"json:\\\"startsAt,omitempty\\\"\" }";
        alerts.push_back(readAlert(item, traits, pairs, complaint));
    });
    if (!complaint.empty())
        return std::unexpected(parseError("alerts", complaint));
    for (std::size_t i = 0; i < alerts.size(); ++i) {
        const auto& alert = alerts[i];
        if (!alert.generatorUrl.empty() && !isRequestUri(alert.generatorUrl))
            return std::unexpected(validationError(invalidFormat,
                std::to_string(i) + ".generatorURL in body must be of type uri: " + goQuote(alert.generatorUrl)));
        if (!alert.labelsGiven)
            return missingFieldError(std::to_string(i) + ".labels");
    }
    return alerts;
}

} // namespace halab::alertmanager::api
