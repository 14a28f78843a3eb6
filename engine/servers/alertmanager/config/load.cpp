#include "alertmanager/config/block_reader.h"
#include "alertmanager/config/config.h"
#include "alertmanager/config/readers.h"
#include "alertmanager/config/schema.h"
#include "base/file_path.h"
#include "base/gotext.h"
#include "base/hash.h"
#include "base/text.h"

#include <algorithm>
#include <array>
#include <set>
#include <string>

namespace halab::alertmanager {

namespace config_load {

/// `name` is always one of them.
void completeLabels(const yaml::Node& node, ReceiverConfig& receiver, ConfigErrors& errors)
{
    const auto [label, isNew] = receiver.labels.emplace("name", receiver.name);
    if (!isNew && label->second != receiver.name)
        errors.refuse(node,
            "receiver label \"name\" must match receiver name " + goQuote(receiver.name) + ", got " +
                goQuote(label->second));
}

ReceiverConfig readReceiver(const yaml::Node& node, const std::string& folder, ConfigErrors& errors)
{
    const auto& traits = errors.traits();
    ReceiverConfig receiver;
    BlockReader block(node, "config.plain", errors);
    block.text("name", receiver.name);
    block.pairs("labels", 33, receiver.labels);
    for (const auto& kind : integrationKinds()) {
        block.member(kind.key, kind.isOf(traits) ? 0 : kind.since, [&](const yaml::Node& list) {
            std::erase_if(receiver.integrations, [&](const IntegrationConfig& one) { return one.type == kind.type; });
            const auto listType = typeName(kind.schema(), kind.schema().listType, traits);
            readItems(list, listType, errors, [&, index = 0](const yaml::Node& item) mutable {
                // A null is refused with the rest of its receiver.
                auto settings = item.isNull() ? Settings::null() : readSettings(kind.schema(), item, folder, errors);
                const bool sendResolved = settings.boolean("send_resolved");
                receiver.integrations.push_back({kind.type, index++, sendResolved, std::move(settings)});
            });
        });
    }
    if (block.read() && receiver.name.empty())
        errors.refuse(node, "missing name in receiver");
    else if (traits.hasReceiverLabels)
        completeLabels(node, receiver, errors);
    const auto rank = [](const IntegrationConfig& i) { return std::ranges::find(fanOutOrder(), i.type); };
    std::ranges::stable_sort(receiver.integrations, {}, rank);
    return receiver;
}

/// What the original would send, and we do not. Said once, when it is read.
void readFurther(BlockReader& block, const std::string& folder, Settings& further, ConfigErrors& errors)
{
    struct Unused {
        const char* key;
        int since;
        const Schema& (*schema)();
        const char* notice;
    };
    static constexpr std::array<Unused, 2> all{{
        {"tracing", 30, tracingSchema, "tracing is read and checked, but no traces are sent"},
        {"event_recorder", 33, eventRecorderSchema, "event_recorder is read and checked, but no events are recorded"},
    }};
    for (const auto& one : all)
        block.member(one.key, one.since, [&](const yaml::Node& node) {
            if (node.isNull())
                return;
            further.add({one.key, SettingsList{readSettings(one.schema(), node, folder, errors)}, true, true});
            errors.warnings().emplace_back(one.notice);
        });
}

NamedTimeInterval readNamedInterval(const yaml::Node& node, const char* missingName, ConfigErrors& errors)
{
    NamedTimeInterval interval;
    BlockReader block(node, "config.plain", errors);
    block.text("name", interval.name);
    block.list("time_intervals", "[]timeinterval.TimeInterval", interval.intervals,
        [&](const yaml::Node& item) { interval.intervals.push_back(readTimeInterval(item, errors)); });
    if (block.read() && !node.isNull() && interval.name.empty())
        errors.refuse(node, missingName);
    return interval;
}

} // namespace config_load

const ReceiverConfig* Config::receiver(std::string_view name) const
{
    const auto at = std::ranges::find(receivers, name, &ReceiverConfig::name);
    return at == receivers.end() ? nullptr : &*at;
}

const NamedTimeInterval* Config::timeInterval(std::string_view name) const
{
    for (const auto* list : {&muteTimeIntervals, &timeIntervals})
        if (const auto at = std::ranges::find(*list, name, &NamedTimeInterval::name); at != list->end())
            return &*at;
    return nullptr;
}

double Config::hash() const
{
    const auto digest = md5(original);
    double value = 0;
    for (int i = 5; i >= 0; --i)
        value = value * 256 + static_cast<unsigned char>(digest[static_cast<std::size_t>(i)]);
    return value;
}

Result<Config> loadConfig(std::string_view text, std::string_view file, MatcherMode mode, const Traits& traits)
{
    using namespace config_load;
    const auto root = yaml::load(text, file, yaml::Dialect::GoV2);
    HALAB_TRY(root);
    Config config;
    config.file = file;
    config.original = text;
    config.global = defaultSettings(globalSchema(), traits);
    if (root->isNull())
        return std::unexpected(Error{ErrorKind::InvalidInput, "no route provided in config", std::string(file)});

    const auto folder = folderOf(file);
    ConfigErrors errors{std::string(file), mode, traits};
    bool hasRoute = false;
    BlockReader block(*root, "config.plain", errors);
    block.member("global", [&](const yaml::Node& n) {
        config.global = readSettings(globalSchema(), n, folder, errors);
    });
    std::set<std::string> grouped;
    block.member("route", [&](const yaml::Node& n) {
        hasRoute = !n.isNull();
        if (!hasRoute) {
            config.route = {};
            return;
        }
        if (!readRoute(n, config.route, errors))
            return;
        // Read a second time, through a merge key, the original adds the labels to those of the first.
        for (const auto& label : config.route.groupBy)
            if (label != "..." && !grouped.insert(label).second)
                return errors.refuse(n, "duplicated label " + goQuote(label) + " in group_by");
    });
    // Lists of pointers until 0.28: 0.25 falls over a null in them. Later a null is an empty one.
    const std::string pointer = traits.listsHoldPointers ? "*" : "";
    block.list("inhibit_rules", "[]" + pointer + commonPackage(traits) + ".InhibitRule", config.inhibitRules,
        [&](const yaml::Node& n) {
            if (!n.isNull() || !traits.listsHoldPointers)
                config.inhibitRules.push_back(readInhibitRule(n, errors));
        });
    block.list("receivers", "[]" + pointer + "config.Receiver", config.receivers, [&](const yaml::Node& n) {
        if (!n.isNull())
            config.receivers.push_back(readReceiver(n, folder, errors));
        else if (traits.listsHoldPointers)
            errors.refuse(n, "an entry of receivers is null");
        else
            config.receivers.emplace_back();
    });
    block.texts("templates", config.templates);
    block.list("mute_time_intervals", "[]config.MuteTimeInterval", config.muteTimeIntervals, [&](const yaml::Node& n) {
        config.muteTimeIntervals.push_back(readNamedInterval(n, "missing name in mute time interval", errors));
    });
    block.list("time_intervals", "[]config.TimeInterval", config.timeIntervals, [&](const yaml::Node& n) {
        config.timeIntervals.push_back(readNamedInterval(n, "missing name in time interval", errors));
    });
    readFurther(block, folder, config.further, errors);
    block.read();
    for (auto& path : config.templates)
        path = joinPath(folder, path);
    if (!errors.any())
        validateConfig(config, hasRoute, *root, errors);
    if (errors.any())
        return std::unexpected(errors.asError());
    config.warnings = std::move(errors.warnings());
    config.unknownKeys = errors.shape().unknownKeys();
    for (const UnknownKey& key : config.unknownKeys)
        config.warnings.push_back(key.toString() + " has no effect here, because " + std::string(traits.name) +
            " does not have this key");
    config.notices = std::move(errors.notices());
    return config;
}

} // namespace halab::alertmanager
