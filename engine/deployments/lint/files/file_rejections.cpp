#include "lint/files/file_rejections.h"

#include "base/regex.h"
#include "base/yaml_access.h"
#include "base/yaml_writer.h"
#include "deploy/placeholders.h"
#include "deploy/setups.h"
#include "deploy/sources/source.h"
#include "deploy/upstream_releases.h"
#include "lint/files/loaders.h"
#include "lint/releases.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <map>

namespace halab::lint {

namespace {

using Uncertainty = FileRejection::Uncertainty;

constexpr int validationPassesMax = 8; ///< Maximum number of times that one file is validated.
constexpr std::size_t rejectionsMax = 10; ///< Maximum number of errors reported for one file.
/// Marks a YAML key for deletion by removeMarkedKeys(). The marker is stored in the key node's `part` field.
constexpr int removalMarker = -1;

/// A value in the user's YAML tree. Its line and column refer to the text that was passed to the server's configuration
/// loader for validation.
struct LocatedValue {
    yaml::Node* key; ///< The map key under which the value is stored. nullptr for a list element or the root.
    yaml::Node* value;
    int keyLine, line, column;
    bool isTopLevel;

    std::string_view name() const { return key == nullptr ? std::string_view() : key->text(); }
    bool isScalar() const { return value->kind == yaml::Node::Kind::Scalar; }
};

/// Appends every value of the YAML tree `source` to `out`. Each value gets the line and column of the corresponding
/// node in `validated`, a tree of the same shape.
void collectLocatedValues(const yaml::Node& validated, yaml::Node& source, bool isRoot, std::vector<LocatedValue>& out)
{
    if (validated.items.size() != source.items.size() || validated.members.size() != source.members.size())
        return;
    for (std::size_t i = 0; i < validated.items.size(); ++i) {
        const yaml::Node& item = validated.items[i];
        out.push_back({nullptr, &source.items[i], item.line, item.line, item.column, false});
        collectLocatedValues(item, source.items[i], false, out);
    }
    for (std::size_t i = 0; i < validated.members.size(); ++i) {
        const yaml::Member& member = validated.members[i];
        yaml::Member& sourceMember = source.members[i];
        out.push_back(
            {&sourceMember.key, &sourceMember.value, member.key.line, member.value.line, member.value.column, isRoot});
        collectLocatedValues(member.value, sourceMember.value, false, out);
    }
}

/// Returns the value that the error refers to, or nullptr if no value is at its position.
const LocatedValue* findOffendingValue(const std::vector<LocatedValue>& locatedValues, const LoaderError& error)
{
    // characters of a value that appear in "cannot unmarshal !!str `abcdefg...`"
    constexpr std::size_t quotedLengthMax = 7;
    const auto rankOf = [&](const LocatedValue& located) {
        if (located.line != error.line && located.keyLine != error.line)
            return 0;
        if (!error.unknownKey.empty())
            return located.name() == error.unknownKey ? 3 : 0;
        if (located.line == error.line && located.column == error.column)
            return 3;
        const bool isQuoted = located.isScalar() && !located.value->scalar.empty() &&
            error.message.contains(located.value->scalar.substr(0, quotedLengthMax));
        return isQuoted || deploy::isUnquotedPlaceholder(*located.value) ? 2 : 1;
    };
    const auto best = std::ranges::max_element(locatedValues, {}, rankOf);
    return best == locatedValues.end() || rankOf(*best) == 0 ? nullptr : &*best;
}

/// Returns the key of `located`, or that of its list if it is an item. Returns nullptr if there is none.
yaml::Node* findOwningKey(const std::vector<LocatedValue>& locatedValues, const LocatedValue* located)
{
    if (located == nullptr)
        return nullptr;
    for (const LocatedValue& list : locatedValues)
        if (std::ranges::any_of(list.value->items, [&](const yaml::Node& item) { return &item == located->value; }))
            return list.key;
    return located->key;
}

bool isCausedByPlaceholder(
    const LoaderError& error, const LocatedValue* located, const std::vector<LocatedValue>& locatedValues)
{
    static const Regex aboutTemplate = *Regex::compile(R"(: (label|annotation) "[^"]*": )");
    if (error.message.starts_with("undefined ")) // a receiver or a time interval
        return deploy::hasPlaceholder(error.message) ||
            std::ranges::any_of(locatedValues, [](const LocatedValue& candidate) {
                return candidate.name() == "name" && deploy::hasPlaceholder(candidate.value->scalar);
            });
    if (!error.unknownKey.empty())
        return deploy::hasPlaceholder(error.unknownKey);
    if (error.message.contains(" already ")) // a duplicate key
        return false;
    if (located == nullptr)
        return deploy::hasPlaceholder(error.message);
    if (deploy::isUnquotedPlaceholder(*located->value))
        return true;
    if (located->isScalar())
        return located->name() == "expr" ? deploy::hasPlaceholder(located->value->scalar)
                                         : deploy::mayBePlaceholder(located->value->scalar);
    const auto isBlamed = [&](const yaml::Node& value) {
        const bool isQuoted = error.message.contains(value.scalar);
        return isQuoted ? deploy::mayBePlaceholder(value.scalar) && !aboutTemplate.matches(error.message)
                        : deploy::hasPlaceholder(value.scalar);
    };
    return std::ranges::any_of(located->value->items, isBlamed) ||
        std::ranges::any_of(located->value->members, [&](const yaml::Member& member) {
            return member.key.text() != "alert" && member.key.text() != "name" && isBlamed(member.value);
        });
}

/// Replaces placeholders in a configuration's YAML tree with values from dummyValueFor(), so that validation can
/// continue.
/// `offending` is the value that caused `error`. If there is no dummy value for it and a duration or boolean is
/// expected, marks its key for removal. The setting's default then applies.
/// Returns true if `offending` was replaced or marked.
bool replacePlaceholders(
    const std::vector<LocatedValue>& locatedValues, const LocatedValue* offending, const LoaderError& error)
{
    static const Regex hasDefault = *Regex::compile("duration|into bool");
    for (const LocatedValue& located : locatedValues)
        if (const auto text = dummyValueFor(located.name()); text && located.isScalar() &&
            (&located == offending ||
                (located.name() == "expr" ? deploy::hasPlaceholder : deploy::mayBePlaceholder)(
                    located.value->scalar))) {
            located.value->scalar = *text;
            located.value->quoted = false;
        }
    if (offending == nullptr || offending->key == nullptr || !offending->isScalar())
        return false;
    if (!dummyValueFor(offending->name()) && hasDefault.matches(error.message))
        offending->key->part = removalMarker;
    return dummyValueFor(offending->name()) || offending->key->part == removalMarker;
}

void removeMarkedKeys(yaml::Node& node)
{
    std::erase_if(node.members, [](const yaml::Member& member) { return member.key.part == removalMarker; });
    for (auto& item : node.items)
        removeMarkedKeys(item);
    for (auto& member : node.members)
        removeMarkedKeys(member.value);
}

/// Validates one file of one server. Some errors may not occur in the real deployment, such as an error caused by a
/// placeholder. The finder works around those errors and validates again, to find further errors.
class FileRejectionFinder {
public:
    FileRejectionFinder(const deploy::DeployedServer& server, const ServerFileValidator& validator,
        const deploy::SourceDocument& document, ValidatedFileKind fileKind)
        : m_server(server)
        , m_validator(validator)
        , m_document(document)
        , m_fileKind(fileKind)
    {
    }

    std::vector<FileRejection> findRejections() &&
    {
        if (m_fileKind == ValidatedFileKind::Template)
            validateTemplate();
        else if (!m_document.root)
            reportSyntaxError();
        else
            validateYaml();
        if (m_document.root && m_fileKind == ValidatedFileKind::Configuration &&
            m_server.kind == deploy::ServerKind::Alertmanager && findNewerRelease(m_server))
            reportNewFunctionsBelow(*m_document.root);
        return std::move(m_rejections);
    }

private:
    void addRejection(SourceLocation location, std::string message, Uncertainty uncertainty, bool isKeyError = false,
        std::string_view key = {})
    {
        // Report only the first placeholder of a file.
        const bool isAlreadyReported = uncertainty == Uncertainty::Placeholder &&
            std::ranges::contains(m_rejections, uncertainty, &FileRejection::uncertainty);
        if (isAlreadyReported || m_rejections.size() >= rejectionsMax)
            return;
        m_rejections.push_back({.server = &m_server,
            .location = std::move(location),
            .message = std::move(message),
            .release = m_validator.primaryReleaseText(),
            .isKeyError = isKeyError,
            .isInRuleResource = m_fileKind == ValidatedFileKind::RuleResource,
            .uncertainty = uncertainty == Uncertainty::None && !m_server.receivesFlagsDirectly
                ? Uncertainty::CompletedAtDeployment
                : uncertainty,
            .key = std::string(key)});
    }

    void reportSyntaxError()
    {
        if (const auto fault = deploy::isTemplateFile(m_document) ? std::nullopt : deploy::findYamlError(m_document))
            addRejection({.file = m_document.location.file, .line = fault->line, .column = fault->column},
                fault->message, Uncertainty::None);
    }

    /// Reports the unknown functions in the template `text` as gaps, because a newer release may have them. Returns
    /// `text` with each of them replaced by `print`, so that the rest of the template can be validated.
    std::string reportNewFunctions(std::string text, const SourceLocation& start)
    {
        static const Regex unknownFunction = *Regex::compile(R"re(FILE:(\d+): function "(\w+)" not defined$)re");
        for (int pass = 0; pass < validationPassesMax; ++pass) {
            const auto errors = m_validator.validate(text, ValidatedFileKind::Template);
            std::string line, name;
            if (errors.empty() || !unknownFunction.expandFirst(errors.front().message, "${1}", line) ||
                !unknownFunction.expandFirst(errors.front().message, "${2}", name))
                break;
            addRejection({.file = start.file, .line = std::max(start.line, 1) + std::stoi(line) - 1, .column = 1},
                errors.front().message, Uncertainty::NotEmulated, true, name);
            text = Regex::compile("\\b" + name + "\\b")->replaceAll(text, "print");
        }
        return text;
    }

    /// Reports the unknown functions of all inline templates below `root` of an Alertmanager's configuration.
    void reportNewFunctionsBelow(const yaml::Node& root)
    {
        yaml::forEachNode(root, [&](const yaml::Node& node) {
            if (node.scalar.contains("{{"))
                reportNewFunctions(node.scalar, deploy::locationOf(node, m_document.location.file));
        });
    }

    void validateTemplate()
    {
        // Double braces belong to the Alertmanager template itself. These patterns belong to Jinja, ERB and Helm.
        static const Regex foreign = *Regex::compile(R"(\{%|<%|[^\w)]\.(Values|Release)\.)");
        static const Regex linePrefix = *Regex::compile(R"(^template: FILE:(\d+):(?s:.*))");
        const std::string text =
            findNewerRelease(m_server) ? reportNewFunctions(m_document.text, m_document.location) : m_document.text;
        for (const LoaderError& error : m_validator.validate(text, m_fileKind)) {
            const bool isLater = m_validator.mayBeNewer() && error.message.ends_with("not defined");
            SourceLocation at{
                .file = m_document.location.file, .line = std::max(m_document.location.line, 1), .column = 1};
            std::string message = error.message;
            if (linePrefix.matches(message)) {
                at.line += std::stoi(linePrefix.replaceAll(message, "$1")) - 1;
                message = "template:" + message.substr(message.find(": ", message.find("FILE")) + 1);
            }
            addRejection(at, message,
                foreign.matches(m_document.text) ? Uncertainty::Placeholder
                    : isLater                    ? Uncertainty::LaterRelease
                                                 : Uncertainty::None);
        }
    }

    void validateYaml()
    {
        const bool hasText = !m_document.text.empty() || m_document.root->isNull();
        std::string text = hasText ? m_document.text : yaml::toBlockYaml(*m_document.root);
        std::optional<yaml::Node> tree;
        for (int pass = 0; pass < validationPassesMax; ++pass) {
            const auto errors = m_validator.validate(text, m_fileKind);
            const auto parsed = errors.empty() ? nullptr : deploy::makeDocument(text, {.file = {}, .line = 1}).root;
            if (!parsed)
                return;
            if (!tree)
                tree = *m_document.root;
            std::vector<LocatedValue> locatedValues;
            collectLocatedValues(*parsed, *tree, true, locatedValues);
            if (!handleErrors(errors, locatedValues))
                return;
            removeMarkedKeys(*tree);
            text = yaml::toBlockYaml(*tree);
        }
    }

    /// Records the errors of one validation pass, and prepares the YAML tree for the next pass. Placeholders get dummy
    /// values. Keys that may belong to a newer release are marked for removal. Returns false if another pass would find
    /// nothing new.
    bool handleErrors(const std::vector<LoaderError>& errors, const std::vector<LocatedValue>& locatedValues)
    {
        static const Regex aboutKeys = *Regex::compile("can only be used with|at most one of ");
        std::vector<std::pair<const LoaderError*, const LocatedValue*>> placeholders;
        bool canRetry = true;
        for (const LoaderError& error : errors) {
            const LocatedValue* located = findOffendingValue(locatedValues, error);
            const bool isKey = !error.unknownKey.empty();
            if (m_hasRemovedValues && !isKey)
                return false; // the removal may have caused this error
            const bool isBuiltIn = isKey && mayBeSupportedByBuild(m_server, error.unknownKey);
            const Uncertainty uncertainty =
                isBuiltIn ? Uncertainty::LaterRelease : uncertaintyOf(error, located, locatedValues);
            const yaml::Node* node = located == nullptr ? nullptr : isKey ? located->key : located->value;
            yaml::Node* key = findOwningKey(locatedValues, located);
            if (!isBuiltIn)
                addRejection(
                    node == nullptr ? m_document.location : deploy::locationOf(*node, m_document.location.file),
                    error.message, uncertainty, isKey || aboutKeys.matches(error.message),
                    key != nullptr ? key->scalar : error.unknownKey);
            // Without an image or version, an unknown top-level key suggests that the file is for another program.
            const bool mayBelongToOtherProgram =
                located != nullptr && located->isTopLevel && m_server.image.empty() && !m_server.version;
            if (uncertainty == Uncertainty::LaterRelease && isKey && mayBelongToOtherProgram)
                return false;
            if (key != nullptr &&
                (uncertainty == Uncertainty::NotEmulated || (uncertainty == Uncertainty::LaterRelease && isKey))) {
                key->part = removalMarker;
                (isKey ? m_hasRemovedKeys : m_hasRemovedValues) = true;
            } else if (uncertainty == Uncertainty::Placeholder) {
                placeholders.emplace_back(&error, located);
            } else {
                canRetry = false;
            }
        }
        return canRetry && std::ranges::all_of(placeholders, [&](const auto& placeholder) {
            return replacePlaceholders(locatedValues, placeholder.second, *placeholder.first);
        });
    }

    /// Returns true if the server's release may accept the key or value. No release accepts a file that contradicts
    /// itself. `isPlausible` is false for a key that is misplaced or mistyped.
    bool isNotEmulated(const LoaderError& error, bool isPlausible) const
    {
        static const Regex contradiction =
            *Regex::compile("^(undefined|missing|no) |already|not unique|found multiple|is repeated|must (be "
                            "set|specify)|greater than scrape|but got v1$");
        if (runsUnknownRelease(m_server))
            return !contradiction.matches(error.message);
        const auto release = findNewerRelease(m_server);
        const auto since = findAnnouncement(m_server.kind, deploy::AnnouncedChange::NewKey, error.unknownKey);
        return release && !error.unknownKey.empty() && (since ? release >= since : isPlausible);
    }

    Uncertainty uncertaintyOf(
        const LoaderError& error, const LocatedValue* located, const std::vector<LocatedValue>& locatedValues)
    {
        static const Regex unknown = *Regex::compile(
            R"(unknown (function|relabel action|scrape protocol|.*role)|is not enabled|is experimental|function "\w+" not defined)");
        static const Regex missing = *Regex::compile(
            "^no (global|Slack|discord) |^missing .*(URL|url|key|token|chat_id|authorization)|^(either|one of) ");
        if (!m_isTemplate)
            m_isTemplate = deploy::isTemplateFile(m_document);
        if (*m_isTemplate || isCausedByPlaceholder(error, located, locatedValues))
            return Uncertainty::Placeholder;
        const std::string& key = error.unknownKey;
        const bool isNew = key.empty()
            ? unknown.matches(error.message)
            : !isInvalidInFutureReleases(m_server.kind, key, located != nullptr && located->isTopLevel);
        if (isNotEmulated(error, isNew))
            return Uncertainty::NotEmulated;
        if ((m_validator.mayBeNewer() && isNew) || (m_hasRemovedKeys && missing.matches(error.message)))
            return Uncertainty::LaterRelease;
        // Secrets are often separate values that are passed when the chart is installed.
        const bool isFromChart = missing.matches(error.message) &&
            (!m_document.originalText.empty() || m_document.text == yaml::toBlockYaml(*m_document.root));
        return isFromChart ? Uncertainty::CompletedAtDeployment : Uncertainty::None;
    }

    const deploy::DeployedServer& m_server;
    const ServerFileValidator& m_validator;
    const deploy::SourceDocument& m_document;
    ValidatedFileKind m_fileKind;
    std::vector<FileRejection> m_rejections;
    /// Cached result: whether a templating tool processes the file before deployment.
    std::optional<bool> m_isTemplate;
    bool m_hasRemovedKeys = false, m_hasRemovedValues = false;
};

std::vector<std::pair<const deploy::SourceDocument*, ValidatedFileKind>> filesLoadedBy(
    const deploy::DeployedServer& server, const deploy::ServerFile* main)
{
    std::vector<std::pair<const deploy::SourceDocument*, ValidatedFileKind>> out;
    const auto addNamed = [&](std::string_view key, ValidatedFileKind fileKind) {
        for (const deploy::SourceDocument* document : deploy::referencedDocuments(server, *main, key))
            out.emplace_back(document, fileKind);
    };
    if (main != nullptr) {
        out.emplace_back(&main->document, ValidatedFileKind::Configuration);
        if (server.kind == deploy::ServerKind::Prometheus) {
            addNamed("scrape_config_files", ValidatedFileKind::ScrapeConfigs);
            addNamed("rule_files", ValidatedFileKind::Rules);
        } else {
            addNamed("templates", ValidatedFileKind::Template);
        }
    }
    if (server.prometheus)
        for (const deploy::SourceDocument& document : server.prometheus->ruleResources)
            out.emplace_back(&document, ValidatedFileKind::RuleResource);
    return out;
}

} // namespace

std::vector<FileRejection> findFileRejections(const deploy::Deployment& deployment)
{
    std::vector<FileRejection> out;
    if (deployment.isRunning)
        return out; // running servers have accepted their files, and serve them reformatted
    const std::string emptyText;
    // For each validated file, the range of its rejections in `out`.
    std::map<std::tuple<SourceLocation, std::size_t, std::string>, std::pair<std::size_t, std::size_t>> validated;
    for (const deploy::DeployedServer& server : deployment.servers) {
        if (server.kind == deploy::ServerKind::Other || isLegacyRelease(server))
            continue;
        const deploy::ServerFile* main = deploy::configurationFile(server);
        const ServerFileValidator validator(server, main == nullptr ? emptyText : main->document.text);
        for (const auto& [document, fileKind] : filesLoadedBy(server, main)) {
            if (!document->known)
                continue;
            const auto [entry, isNew] = validated.try_emplace(
                {document->location, std::hash<std::string>()(document->text), validator.cacheKey()}, out.size(), 0);
            auto& [first, last] = entry->second;
            for (std::size_t i = first; i < last; ++i)
                out[i].otherServers.push_back(&server);
            if (!isNew)
                continue;
            std::ranges::move(
                FileRejectionFinder(server, validator, *document, fileKind).findRejections(), std::back_inserter(out));
            last = out.size();
        }
    }
    return out;
}

std::optional<std::string> dummyValueFor(std::string_view key)
{
    if (key.ends_with("url"))
        return "https://placeholder.example/";
    if (key.ends_with("smarthost"))
        return "placeholder.example:25";
    if (key == "chat_id" || key == "port")
        return "1";
    return key == "expr" ? std::optional<std::string>("vector(1)") : std::nullopt;
}

} // namespace halab::lint
