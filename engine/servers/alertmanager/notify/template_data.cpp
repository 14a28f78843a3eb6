#include "alertmanager/notify/message_data.h"
#include "alertmanager/notify/templates.h"
#include "base/text.h"

// The data of notifications. Source: Alertmanager 0.25 template/template.go (type Data and what is in it).

namespace halab::alertmanager {

namespace template_data {

using gotemplate::GoTime;
using gotemplate::Kind;
using gotemplate::Type;
using gotemplate::Value;
using gotemplate::ValueList;
using gotemplate::ValueMap;

extern const Type pairType, pairsType, shownPairsType, joinablePairsType, joinableKvType, stringsType, alertListType;

Value text(const std::string& s) { return Value(s); }

/// The alert's name first, the others sorted by name.
Value sortedPairs(const Value& kv)
{
    static constexpr const char* alertName = "alertname";
    const auto& entries = kv.mapping()->entries;
    ValueList pairs;
    pairs.reserve(entries.size());
    const auto add = [&](const auto& entry) {
        pairs.push_back(Value::structure(pairType, {text(entry.first), entry.second}));
    };
    if (const auto name = entries.find(alertName); name != entries.end())
        add(*name);
    for (const auto& entry : entries)
        if (entry.first != alertName)
            add(entry);
    if (kv.type() == &joinableKvType)
        return {joinablePairsType, std::move(pairs)};
    return {kv.type()->text ? shownPairsType : pairsType, std::move(pairs)};
}

/// The names (0) or values (1) of pairs.
template <std::size_t part>
Value column(const Value& pairs)
{
    ValueList list;
    for (const auto& pair : pairs.list()->items)
        list.push_back(pair.structure()->fields[part]);
    return {pairs.type() == &joinablePairsType ? stringsType : gotemplate::types::stringList, std::move(list)};
}

Value without(const Value& kv, const Value& names)
{
    auto entries = kv.mapping()->entries;
    if (names.list() != nullptr)
        for (const auto& name : names.list()->items)
            entries.erase(*name.as<std::string>());
    return Value::map(*kv.type(), std::move(entries));
}

/// `a=b, c=d`
std::string pairsText(const Value& pairs)
{
    std::string out;
    for (const auto& pair : pairs.list()->items) {
        const auto& fields = pair.structure()->fields;
        out += (out.empty() ? "" : ", ") + *fields[0].as<std::string>() + "=" + *fields[1].as<std::string>();
    }
    return out;
}
std::string kvText(const Value& kv) { return pairsText(sortedPairs(kv)); }

Value withStatus(const Value& alerts, std::string_view status)
{
    ValueList list;
    for (const auto& alert : alerts.list()->items)
        if (*alert.structure()->fields.front().as<std::string>() == status)
            list.push_back(alert);
    return {alertListType, std::move(list)};
}

using Answer = Result<Value>;

Answer joinStrings(const Value& strings, const ValueList& arguments)
{
    const auto textOf = [](const Value& value) { return *value.as<std::string>(); };
    return text(joined(strings.list()->items, textOf(arguments[0]), textOf));
}

constexpr std::ptrdiff_t reasonPlace = 3; ///< of NotificationReason, behind the alerts

using Text = std::string (*)(const Value&);

Type makePairsType(const Type& pair, Text text)
{
    return {.name = "template.Pairs", .kind = Kind::List, .element = &pair,
        .methods = {
            {"Names", {[](const Value& pairs, const ValueList&) -> Answer { return column<0>(pairs); }, {}}},
            {"Values", {[](const Value& pairs, const ValueList&) -> Answer { return column<1>(pairs); }, {}}},
        },
        .text = text};
}

Type makeKvType(Text text)
{
    return {.name = "template.KV", .kind = Kind::Map, .element = &gotemplate::types::string,
        .methods = {
            {"SortedPairs", {[](const Value& kv, const ValueList&) -> Answer { return sortedPairs(kv); }, {}}},
            {"Names", {[](const Value& kv, const ValueList&) -> Answer { return column<0>(sortedPairs(kv)); }, {}}},
            {"Values", {[](const Value& kv, const ValueList&) -> Answer { return column<1>(sortedPairs(kv)); }, {}}},
            {"Remove", {[](const Value& kv, const ValueList& a) -> Answer { return without(kv, a[0]); }, {"[]string"}}},
        },
        .text = text};
}

const Type pairType{.name = "template.Pair", .kind = Kind::Struct, .fields = {"Name", "Value"}};
const Type pairsType = makePairsType(pairType, nullptr);
const Type kvType = makeKvType(nullptr);
// Since 0.26 they have a text of their own.
const Type shownPairsType = makePairsType(pairType, pairsText);
const Type shownKvType = makeKvType(kvText);
// Since 0.34 their Names and Values are template.Strings, which has the method Join.
const Type joinablePairsType = makePairsType(pairType, pairsText);
const Type joinableKvType = makeKvType(kvText);
const Type stringsType{.name = "template.Strings", .kind = Kind::List, .element = &gotemplate::types::string,
    .methods = {{"Join", {joinStrings, {"string"}}}}};

const Type alertType{.name = "template.Alert", .kind = Kind::Struct,
    .fields = {"Status", "Labels", "Annotations", "StartsAt", "EndsAt", "GeneratorURL", "Fingerprint"},
    .jsonNames = {"status", "labels", "annotations", "startsAt", "endsAt", "generatorURL", "fingerprint"}};
const Type alertListType{.name = "[]template.Alert", .kind = Kind::List, .element = &alertType};
const Type alertsType{.name = "template.Alerts", .kind = Kind::List, .element = &alertType,
    .methods = {
        {"Firing", {[](const Value& alerts, const ValueList&) -> Answer { return withStatus(alerts, "firing"); }, {}}},
        {"Resolved", {[](const Value& alerts, const ValueList&) -> Answer { return withStatus(alerts, "resolved"); }, {}}},
    }};

/// template.Data; since 0.32 it says why the message is sent, and since 0.34 it has the route's labels.
Type makeDataType(bool tellsReason, bool hasRouteLabels = false)
{
    Type type{.name = "template.Data", .kind = Kind::Struct,
        .fields = {"Receiver", "Status", "Alerts", "GroupLabels", "CommonLabels", "CommonAnnotations", "ExternalURL"},
        .jsonNames
        = {"receiver", "status", "alerts", "groupLabels", "commonLabels", "commonAnnotations", "externalURL"}};
    if (tellsReason) {
        type.fields.insert(type.fields.begin() + reasonPlace, "NotificationReason");
        type.jsonNames.insert(type.jsonNames.begin() + reasonPlace, "notification_reason");
    }
    if (hasRouteLabels) {
        type.fields.insert(type.fields.end() - 1, "RouteLabels");
        type.jsonNames.insert(type.jsonNames.end() - 1, "routeLabels");
    }
    return type;
}

const Type dataType = makeDataType(false), reasonedDataType = makeDataType(true), routedDataType = makeDataType(true, true);
const Type dataPointer{.name = "*template.Data", .kind = Kind::Struct, .element = &dataType, .isPointer = true};
const Type reasonedDataPointer{
    .name = "*template.Data", .kind = Kind::Struct, .element = &reasonedDataType, .isPointer = true};
const Type routedDataPointer{
    .name = "*template.Data", .kind = Kind::Struct, .element = &routedDataType, .isPointer = true};

template <class Pairs>
Value keyValues(const Pairs& pairs, const Traits& traits)
{
    ValueMap map;
    for (const auto& [name, value] : pairs)
        map.emplace_hint(map.end(), name, Value(std::string(value)));
    if (traits.isAtLeast(v0_34))
        return Value::map(joinableKvType, std::move(map));
    return Value::map(traits.printsLabelsAsPairs ? shownKvType : kvType, std::move(map));
}

Value time(const ZonedTime& time) { return {gotemplate::types::time, GoTime::from(time)}; }

Value alertValue(const Alert& alert, Time now, const Traits& traits)
{
    const bool resolved = alert.isResolvedAt(now);
    return Value::structure(alertType,
        {text(resolved ? "resolved" : "firing"), keyValues(alert.labels, traits), keyValues(alert.annotations, traits),
            time(alert.startsAt), time(resolved ? alert.endsAt : ZonedTime{}), text(alert.generatorUrl),
            text(model::fingerprintText(alert.fingerprint()))});
}

} // namespace template_data

gotemplate::Value templateData(const MessageContext& context, const Alerts& alerts, Time now, const Traits& traits)
{
    using namespace template_data;
    ValueList list;
    list.reserve(alerts.size());
    bool firing = false;
    for (const auto& alert : alerts) {
        firing = firing || !alert->isResolvedAt(now);
        list.push_back(alertValue(*alert, now, traits));
    }
    ValueList fields{text(quoteMeta(context.receiver)), text(firing ? "firing" : "resolved"),
        Value(alertsType, std::move(list)), keyValues(context.groupLabels, traits),
        keyValues(commonLabels(alerts), traits), keyValues(commonAnnotations(alerts), traits),
        text(context.externalUrl)};
    if (traits.hasNotificationReason)
        fields.insert(fields.begin() + reasonPlace, text(context.reason));
    if (traits.hasRouteLabels) {
        fields.insert(fields.end() - 1, keyValues(context.routeLabels, traits));
        return Value::structure(routedDataPointer, std::move(fields));
    }
    return Value::structure(traits.hasNotificationReason ? reasonedDataPointer : dataPointer, std::move(fields));
}

} // namespace halab::alertmanager
