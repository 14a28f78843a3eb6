#include "export/review/missing_values.h"

#include "base/ascii.h"
#include "base/edit/yaml_nodes.h"
#include "base/i18n.h"
#include "base/regex.h"
#include "base/text.h"
#include "export/documents/markdown.h"
#include "redact/messages.h"

#include <algorithm>
#include <functional>
#include <ranges>
#include <set>
#include <utility>

namespace halab::exports {

namespace {

using ValueKind = MissingValue::Kind;

/// Returns a line of YAML, shell or systemd without its comment.
std::string_view withoutLineComment(std::string_view line)
{
    return deploy::isComment(line) ? std::string_view() : line.substr(0, line.find(" #"));
}

bool isNameCharacter(char c) { return isAsciiWordCharacter(c) || c == '-' || c == '.'; }

/// Returns the names and addresses in `text`, without the characters between them.
std::vector<std::string_view> splitIntoNames(std::string_view text)
{
    std::vector<std::string_view> out;
    for (std::size_t begin = 0, end = 0; end <= text.size(); ++end)
        if (end == text.size() || !isNameCharacter(text[end])) {
            if (end > begin)
                out.push_back(text.substr(begin, end - begin));
            begin = end + 1;
        }
    return out;
}

std::vector<ExportedLine> findExportedLines(
    const std::vector<ExportedFile>& files, const std::function<bool(std::string_view line)>& matches)
{
    std::vector<ExportedLine> out;
    for (const ExportedFile& file : files)
        for (std::size_t i = 0; i < file.lines.size(); ++i)
            if (matches(file.lines[i].text))
                out.push_back({.file = file.path, .line = static_cast<int>(i) + 1});
    return out;
}

/// Adds the lines that have a value to that value's places. Only lines with the last name in it are searched, because
/// there may be thousands of values.
void addPlaces(const std::vector<ExportedFile>& files, std::vector<MissingValue>& values)
{
    std::multimap<std::string_view, MissingValue*> valuesByName;
    for (MissingValue& value : values)
        if (const auto names = splitIntoNames(value.text); !names.empty())
            valuesByName.emplace(names.back(), &value);
    for (const ExportedFile& file : files)
        for (std::size_t i = 0; i < file.lines.size() && !values.empty(); ++i) {
            const std::string_view line = withoutLineComment(file.lines[i].text);
            std::set<MissingValue*> candidates;
            for (const std::string_view name : splitIntoNames(line))
                for (auto [entry, end] = valuesByName.equal_range(name); entry != end; ++entry)
                    candidates.insert(entry->second);
            for (MissingValue* value : candidates)
                if (value->kind == ValueKind::Placeholder ? line.contains(value->text)
                                                          : containsWholeWord(line, value->text, isNameCharacter))
                    value->places.push_back({.file = file.path, .line = static_cast<int>(i) + 1});
        }
}

void addExampleAddresses(const ExportPlan& plan, std::vector<MissingValue>& out)
{
    for (std::size_t i = 0; i < plan.machineAddresses.size(); ++i)
        if (const std::string& address = plan.machineAddresses[i]; isExampleAddress(address))
            out.push_back({.kind = ValueKind::MachineAddress,
                .name = address,
                .text = address,
                .instruction = markdownCode(address) + " is an example address. Replace it with the IP address of " +
                    markdownCode(plan.machineNames[i]) + ", also in this README: `grep -rlw " + address +
                    " * | xargs sed -i '/example address/!s/" + address + "\\b/ADDRESS/g'`.",
                .machine = plan.machineNames[i]});
}

void addLabUrls(const ExportPlan& plan, std::vector<MissingValue>& out)
{
    if (plan.platform.hasTestReceiver)
        return;
    for (const std::string& url : plan.labNotificationUrls)
        out.push_back({.kind = ValueKind::NotificationUrl,
            .name = url,
            .text = url,
            .instruction =
                markdownCode(url) + " exists only in the lab. Replace it with the URL that gets your notifications."});
    for (const std::string& url : plan.labHeartbeatUrls)
        out.push_back({.kind = ValueKind::HeartbeatUrl,
            .name = url,
            .text = url,
            .instruction = markdownCode(url) +
                " does not exist. Replace it with the URL of a service outside your network that warns you when this "
                "heartbeat has stopped for 15 minutes."});
}

std::string describeRemovedSecret(const std::string& line, const std::string& owner)
{
    constexpr std::size_t quotedLengthMax = 120;
    const std::string wholeUrl = "https://" + std::string(secretPlaceholder) + "/";
    return (line.size() <= quotedLengthMax ? markdownCode(line) : "A long line") +
        (owner.empty() ? "" : " of " + markdownCode(owner)) +
        (line.contains(wholeUrl) ? " needs its secret URL. Write the whole URL in place of " + markdownCode(wholeUrl)
                                 : " needs its secret. Write it in place of " + markdownCode(secretPlaceholder)) +
        ".";
}

/// Adds a value, with its places, for each secret that was removed from a line. Machines repeat the same lines.
void addRemovedSecrets(const std::vector<ExportedFile>& files, std::vector<MissingValue>& out)
{
    for (const ExportedFile& file : files) {
        std::string owner; // the receiver, job or alert that the line belongs to
        std::size_t ownerIndent = 0;
        for (std::size_t i = 0; i < file.lines.size(); ++i) {
            const std::string_view line = withoutLineComment(file.lines[i].text);
            const std::string text(trimmed(line, " -"));
            if (!text.empty() && deploy::indentOf(line) <= ownerIndent)
                owner.clear();
            if (owner.empty() && deploy::isListItem(trimmed(line)) &&
                (text.starts_with("name: ") || text.starts_with("job_name: ") || text.starts_with("alert: "))) {
                owner = trimmed(std::string_view(text).substr(text.find(' ')), " '\"");
                ownerIndent = deploy::indentOf(line);
            }
            if (!text.contains(secretPlaceholder))
                continue;
            const std::string instruction = describeRemovedSecret(text, owner);
            auto value = std::ranges::find(out, instruction, &MissingValue::instruction);
            if (value == out.end())
                value = out.insert(
                    value, {.kind = ValueKind::Placeholder, .name = text, .text = text, .instruction = instruction});
            value->places.push_back({.file = file.path, .line = static_cast<int>(i) + 1});
        }
    }
}

/// Adds the variables that a tool such as envsubst or Flux filled in for the input.
void addUnexpandedVariables(const deploy::AnnotatedLines& lines, std::vector<MissingValue>& out)
{
    static const Regex variable = *Regex::compileAnchored(R"(\$\{[A-Za-z_]\w*(?::?[-=][^}]*)?\})");
    const std::string all = deploy::textOf(lines);
    for (const deploy::AnnotatedLine& line : lines) {
        const std::string_view text = withoutLineComment(line.text);
        for (auto at = text.find("${"); at != std::string_view::npos; at = text.find("${", at + 1)) {
            const std::string name(text.substr(at, text.find('}', at) + 1 - at));
            const bool isEscaped = at > 0 && text[at - 1] == '$';
            if (!isEscaped && name != "${REPLICA}" && variable.matches(name) &&
                !all.contains("<" + name.substr(2, name.size() - 3) + ">")) // a regex group
                addMissingValue(out,
                    {.kind = ValueKind::Placeholder,
                        .name = name,
                        .text = name,
                        .instruction = markdownCode(name) +
                            " is a variable that the export does not set. Replace it with its value."});
        }
    }
}

/// Returns what the keys in `global` start with that are defaults for an integration of this type.
std::string globalPrefixOf(const std::string& type) { return (type == "email" ? "smtp" : type) + "_"; }

/// Returns true if the integration sets `key` itself, as a value or as a file.
bool overridesGlobal(const yaml::Node& integration, std::string key)
{
    if (key.ends_with("_file"))
        key.erase(key.rfind('_'));
    return integration.find(key) != nullptr || integration.find(key + "_file") != nullptr;
}

/// Calls `visit` with the receiver's name, the type, the settings and the section `global` of each integration in the
/// text of an alertmanager.yml.
template <class Visit> void forEachIntegration(const std::string& text, const Visit& visit)
{
    const yaml::Node root = yaml::parseResolvedYaml(text);
    for (const yaml::Node& receiver : yaml::itemsOf(&root, "receivers"))
        for (const auto& [key, integrations] : receiver.members)
            for (const yaml::Node& integration : integrations.items)
                visit(memberText(&receiver, "name"), key.scalar.substr(0, key.scalar.rfind('_')), integration,
                    yaml::memberOf(&root, "global"));
}

/// Returns the settings that say where an integration sends to, with those that it takes from `global`.
std::vector<std::string> destinationsOf(
    const std::string& type, const yaml::Node& integration, const yaml::Node* global)
{
    const std::string prefix = globalPrefixOf(type);
    std::vector<std::string> out;
    for (const std::string key : {"url", "api_url", "webhook_url", "smarthost"}) {
        std::string value = memberText(&integration, key) + memberText(&integration, key + "_file");
        if (value.empty())
            value = memberText(global, prefix + key) + memberText(global, prefix + key + "_file");
        if (!value.empty() && (key != "url" || type != "pushover")) // there it is a link in the message
            out.push_back(std::move(value));
    }
    return out;
}

/// Returns each receiver's name with each of its destinations, from the text of an alertmanager.yml.
std::vector<std::pair<std::string, std::string>> listDestinations(const std::string& text)
{
    std::vector<std::pair<std::string, std::string>> out;
    forEachIntegration(text,
        [&](const std::string& receiver, const std::string& type, const yaml::Node& own, const yaml::Node* global) {
            for (const std::string& destination : destinationsOf(type, own, global))
                out.emplace_back(receiver, destination);
        });
    return out;
}

/// Returns why no notification arrives at `destination`, or an empty string.
std::string explainUnreachable(const ExportPlan& plan, const std::vector<MissingValue>& values,
    const std::string& receiver, const std::string& destination)
{
    const auto given = std::ranges::find(plan.givenSecrets, destination, &GivenSecret::reference);
    const MissingValue* value = findValueAt(values, given != plan.givenSecrets.end() ? given->url : destination);
    if (value != nullptr && value->kind == ValueKind::DeadAddress)
        return formatText(I18n::tr("The receiver %1 sends to %2, where nothing answers."), {receiver, value->name});
    if (value != nullptr || destination.contains(secretPlaceholder) || destination.contains("${"))
        return formatText(I18n::tr("The address of the receiver %1 is still to be filled in."), {receiver});
    return {};
}

/// Returns the part of `line` in which it differs from `redacted`.
std::string_view findRemovedPart(std::string_view line, std::string_view redacted)
{
    line.remove_prefix(std::size_t(std::ranges::mismatch(line, redacted).in1 - line.begin()));
    line.remove_suffix(std::size_t(
        std::ranges::mismatch(std::views::reverse(line), std::views::reverse(redacted)).in1 - line.rbegin()));
    return trimmed(line, " '\"");
}

/// Returns the lines of a merged file, in which only the owner's own count as unchanged.
deploy::AnnotatedLines markGeneratedLines(const ExportedFile& file)
{
    std::set<std::string, std::less<>> generated;
    for (const std::string& line : deploy::splitLines(*file.generatedText))
        generated.emplace(trimmed(line, " -"));
    deploy::AnnotatedLines out = file.lines;
    for (deploy::AnnotatedLine& line : out)
        if (generated.contains(trimmed(line.text, " -")))
            line.origin = deploy::AnnotatedLine::Origin::Added;
    return out;
}

} // namespace

void addMissingValue(std::vector<MissingValue>& values, MissingValue value)
{
    if (std::ranges::none_of(
            values, [&](const MissingValue& other) { return other.kind == value.kind && other.name == value.name; }))
        values.push_back(std::move(value));
}

std::string authorityOf(std::string_view address)
{
    const auto separator = address.find("://");
    if (separator == std::string_view::npos)
        return std::string(address);
    address.remove_prefix(separator + 3);
    address = address.substr(0, address.find_first_of("/?#"));
    return std::string(address.substr(address.rfind('@') + 1));
}

std::vector<MissingValue> findMissingValues(const ExportPlan& plan, const std::vector<ExportedFile>& files)
{
    std::vector<MissingValue> out = plan.missingValues;
    addExampleAddresses(plan, out);
    addLabUrls(plan, out);
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
        for (const ConfigFiles& own : group->files)
            addUnexpandedVariables(own.back().lines, out);
    addUnexpandedVariables(plan.selection.manifests, out);
    addPlaces(files, out);
    addRemovedSecrets(files, out);
    std::erase_if(out, [](const MissingValue& value) { // only some targets have machines
        return value.places.empty() && value.kind != ValueKind::File && value.kind != ValueKind::SecretFile &&
            value.kind != ValueKind::DeadAddress;
    });
    std::ranges::stable_sort(out, {}, &MissingValue::kind);
    return out;
}

const MissingValue* findValueAt(const std::vector<MissingValue>& values, std::string_view address)
{
    const std::string authority = authorityOf(address);
    const auto found = std::ranges::find_if(values, [&](const MissingValue& value) {
        return value.text == address || value.name == address ||
            (value.kind == ValueKind::DeadAddress && value.text == authority);
    });
    return found == values.end() ? nullptr : &*found;
}

void addUnreachableAddresses(const ExportPlan& plan, const std::vector<MissingValue>& values, TrialPlan& out)
{
    for (const ConfigFiles& files : plan.alertmanager.files)
        for (const auto& [receiver, destination] : listDestinations(deploy::textOf(files.back().lines)))
            if (auto reason = explainUnreachable(plan, values, receiver, destination); !reason.empty())
                out.unreachableReceivers.try_emplace(receiver, std::move(reason));
    for (const MissingValue& value : values)
        if (value.kind == ValueKind::DeadAddress)
            out.unfilledAddresses.insert(value.text);
    out.labHeartbeatUrls = plan.labHeartbeatUrls;
    if (!plan.platform.hasTestReceiver)
        out.labNotificationUrls = plan.labNotificationUrls;
    if (plan.hasLabNodes)
        return;
    out.brokenAddresses = out.unfilledAddresses;
    for (std::size_t i = 0; i < plan.alertmanager.files.size();
         ++i) // The input still has the URLs that became secrets.
        for (const auto& [receiver, destination] :
            listDestinations(mainConfigFile(*plan.alertmanager.members[i].server)->document.text))
            if (out.brokenAddresses.contains(authorityOf(destination)))
                out.brokenReceivers.try_emplace(receiver, explainUnreachable(plan, values, receiver, destination));
}

std::map<std::string, std::string> findWaitingReceivers(const ExportPlan& plan, const ExportResult& exported)
{
    std::map<std::string, std::string> out = exported.trialPlan.unreachableReceivers, secretFileByText;
    for (const MissingValue& value : exported.missingValues)
        if (value.kind == ValueKind::SecretFile)
            secretFileByText[value.text] = value.name;
    const auto examine = [&](const std::string& receiver, const std::string& text) {
        if (const auto file = secretFileByText.find(text); file != secretFileByText.end())
            out.try_emplace(receiver,
                formatText(
                    I18n::tr("The receiver %1 needs %2, which is still to be filled in."), {receiver, file->second}));
        else if (text.contains(secretPlaceholder))
            out.try_emplace(
                receiver, formatText(I18n::tr("A secret of the receiver %1 is still to be filled in."), {receiver}));
    };
    for (const ConfigFiles& files : plan.alertmanager.files)
        forEachIntegration(deploy::textOf(files.back().lines),
            [&](const std::string& receiver, const std::string& type, const yaml::Node& own, const yaml::Node* global) {
                yaml::forEachNode(own, [&](const yaml::Node& node) { examine(receiver, node.scalar); });
                for (const auto& [key, text] : yaml::stringMapOf(global))
                    if (key.starts_with(globalPrefixOf(type)) &&
                        !overridesGlobal(own, key.substr(globalPrefixOf(type).size())))
                        examine(receiver, text);
            });
    return out;
}

void findKeptSecrets(const ExportPlan& plan, ExportResult& out)
{
    auto ownersTexts = out.ownFiles;
    for (const ExportedFile& file : out.files)
        if (file.generatedText)
            ownersTexts[file.path] = deploy::textOf(file.lines);
    out.keptSecrets = redact::findSecretsInFiles(ownersTexts);
    const std::string marker = "SUSPECTED";
    std::set<std::string, std::less<>> suspected;
    const auto examine = [&](const std::string& path, const deploy::AnnotatedLines& lines) {
        redact::Redactor redactor({.comments = redact::CommentHandling::Redact, .placeholder = marker});
        const auto redacted = deploy::splitLines(redactor.redactFile(path, deploy::textOf(lines)));
        for (std::size_t i = 0; i < std::min(lines.size(), redacted.size()); ++i)
            if (lines[i].origin == deploy::AnnotatedLine::Origin::Unchanged && redacted[i].contains(marker) &&
                !lines[i].text.contains(secretPlaceholder)) {
                suspected.emplace(trimmed(lines[i].text, " -"));
                out.keptSecrets.add(findRemovedPart(lines[i].text, redacted[i]), "***", path);
            }
    };
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
        for (const ConfigFiles& own : group->files)
            for (const ExportedFile& file : own)
                if (!file.isGenerated)
                    examine(file.path, file.lines);
    examine(selectedResourcesFileName, plan.selection.manifests);
    for (const ExportedFile& file : out.files)
        if (file.generatedText)
            examine(file.path, markGeneratedLines(file));
    out.suspectedSecrets =
        findExportedLines(out.files, [&](std::string_view line) { return suspected.contains(trimmed(line, " -")); });
}

} // namespace halab::exports
