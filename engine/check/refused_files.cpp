#include "check/refused_files.h"

#include "base/regex.h"
#include "check/loaders.h"
#include "check/releases.h"
#include "deploy/placeholders.h"
#include "deploy/setups.h"
#include "deploy/sources/source.h"
#include "deploy/written_yaml.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <set>

namespace halab::deploy::lint {

namespace refused_files {

using Doubt = Refusal::Doubt;

constexpr int readingsMax = 8; ///< per file
constexpr std::size_t refusalsMax = 10; ///< per file
constexpr int setAside = -1; ///< stored in the `part` field of a key to mark it for removeMarkedKeys()

/// A value of the user's YAML tree, with its position in the text that was passed to the loader.
struct Spot {
    yaml::Node* key; ///< nullptr for a list element or the root
    yaml::Node* value;
    int keyLine, line, column;
    bool isAtTop;

    std::string_view name() const { return key == nullptr ? std::string_view() : key->text(); }
    bool isScalar() const { return value->kind == yaml::Node::Kind::Scalar; }
};

/// Walks both trees in parallel, and appends each value of `source` with the position of its counterpart in
/// `validated`.
void addSpots(const yaml::Node& read, yaml::Node& users, bool isRoot, std::vector<Spot>& out)
{
    if (read.items.size() != users.items.size() || read.members.size() != users.members.size())
        return;
    for (std::size_t i = 0; i < read.items.size(); ++i) {
        const yaml::Node& item = read.items[i];
        out.push_back({nullptr, &users.items[i], item.line, item.line, item.column, false});
        addSpots(item, users.items[i], false, out);
    }
    for (std::size_t i = 0; i < read.members.size(); ++i) {
        const yaml::Member& one = read.members[i];
        yaml::Member& its = users.members[i];
        out.push_back({&its.key, &its.value, one.key.line, one.value.line, one.value.column, isRoot});
        addSpots(one.value, its.value, false, out);
    }
}

/// Returns the value that the error refers to, or nullptr if no value is at its position.
const Spot* spotOf(const std::vector<Spot>& spots, const Complaint& complaint)
{
    constexpr std::size_t shown = 7; // characters of a value that appear in "cannot unmarshal !!str `abcdefg...`"
    const auto rankOf = [&](const Spot& spot) {
        if (spot.line != complaint.line && spot.keyLine != complaint.line)
            return 0;
        if (!complaint.unknownKey.empty())
            return spot.name() == complaint.unknownKey ? 3 : 0;
        if (spot.line == complaint.line && spot.column == complaint.column)
            return 3;
        const bool isQuoted = spot.isScalar() && !spot.value->scalar.empty() &&
            complaint.words.find(spot.value->scalar.substr(0, shown)) != std::string::npos;
        return isQuoted || isBarePlaceholder(*spot.value) ? 2 : 1;
    };
    const auto best = std::ranges::max_element(spots, {}, rankOf);
    return best == spots.end() || rankOf(*best) == 0 ? nullptr : &*best;
}

bool says(const Complaint& complaint, const Regex& words) { return words.matches(complaint.words); }

bool blamesPlaceholder(const Complaint& complaint, const Spot* spot, const std::vector<Spot>& spots)
{
    static const Regex aboutTemplate = *Regex::compile(R"(: (label|annotation) "[^"]*": )");
    if (complaint.words.starts_with("undefined ")) // a receiver or a time interval
        return hasPlaceholder(complaint.words) || std::ranges::any_of(spots, [](const Spot& one) {
            return one.name() == "name" && hasPlaceholder(one.value->scalar);
        });
    if (!complaint.unknownKey.empty())
        return hasPlaceholder(complaint.unknownKey);
    if (complaint.words.find(" already ") != std::string::npos) // a duplicate key
        return false;
    if (spot == nullptr)
        return hasPlaceholder(complaint.words);
    if (isBarePlaceholder(*spot->value))
        return true;
    if (spot->isScalar())
        return spot->name() == "expr" ? hasPlaceholder(spot->value->scalar) : mayBePlaceholder(spot->value->scalar);
    const auto isBlamed = [&](const yaml::Node& value) {
        const bool isQuoted = complaint.words.find(value.scalar) != std::string::npos;
        return isQuoted ? mayBePlaceholder(value.scalar) && !says(complaint, aboutTemplate)
                        : hasPlaceholder(value.scalar);
    };
    return std::ranges::any_of(spot->value->items, isBlamed) ||
        std::ranges::any_of(spot->value->members, [&](const yaml::Member& one) {
            return one.key.text() != "alert" && one.key.text() != "name" && isBlamed(one.value);
        });
}

/// Returns a valid value to substitute for a placeholder under this key, or std::nullopt if there is none.
std::optional<std::string> standInFor(std::string_view key)
{
    if (key.ends_with("url"))
        return "https://placeholder.example/";
    if (key.ends_with("smarthost"))
        return "placeholder.example:25";
    if (key == "chat_id" || key == "port")
        return "1";
    return key == "expr" ? std::optional<std::string>("vector(1)") : std::nullopt;
}

/// Replaces all placeholders that have a dummy value, and marks the offending key for removal if it has a default.
/// Returns false if the offending placeholder remains, so that validation cannot continue past it.
bool fillIn(const std::vector<Spot>& spots, const Spot* blamed, const Complaint& complaint)
{
    static const Regex hasDefault = *Regex::compile("duration|into bool");
    for (const Spot& spot : spots)
        if (const auto text = standInFor(spot.name()); text && spot.isScalar() &&
            (&spot == blamed || (spot.name() == "expr" ? hasPlaceholder : mayBePlaceholder)(spot.value->scalar))) {
            spot.value->scalar = *text;
            spot.value->quoted = false;
        }
    if (blamed == nullptr || blamed->key == nullptr || !blamed->isScalar())
        return false;
    if (!standInFor(blamed->name()) && says(complaint, hasDefault))
        blamed->key->part = setAside;
    return standInFor(blamed->name()) || blamed->key->part == setAside;
}

void removeSetAside(yaml::Node& node)
{
    std::erase_if(node.members, [](const yaml::Member& one) { return one.key.part == setAside; });
    for (auto& item : node.items)
        removeSetAside(item);
    for (auto& member : node.members)
        removeSetAside(member.value);
}

/// Validates one file of one server, and retries after each uncertain error to find the errors behind it.
class Reader {
public:
    Reader(const Server& server, const Loader& loader, const Document& document, Loads loads)
        : m_server(server)
        , m_loader(loader)
        , m_document(document)
        , m_loads(loads)
    {
    }

    std::vector<Refusal> refusals() &&
    {
        if (m_loads == Loads::Template)
            readTemplate();
        else if (!m_document.root)
            readBroken();
        else
            read();
        return std::move(m_refusals);
    }

private:
    void add(Place place, std::string words, Doubt doubt, bool isAboutKeys = false)
    {
        // Report only the first placeholder of a file.
        const bool isSaid = doubt == Doubt::Placeholder && std::ranges::count(m_refusals, doubt, &Refusal::doubt) > 0;
        if (isSaid || m_refusals.size() >= refusalsMax)
            return;
        m_refusals.push_back({.server = &m_server,
            .place = std::move(place),
            .words = std::move(words),
            .speaker = m_loader.speaker(),
            .isAboutKeys = isAboutKeys,
            .isOfResource = m_loads == Loads::RuleResource,
            .doubt = doubt == Doubt::None && !m_server.getsFlags ? Doubt::AddedLater : doubt});
    }

    void readBroken()
    {
        if (const auto fault = isTemplateFile(m_document) ? std::nullopt : faultIn(m_document))
            add({.file = m_document.place.file, .line = fault->line, .column = fault->column}, fault->message,
                Doubt::None);
    }

    void readTemplate()
    {
        // Double braces belong to the Alertmanager template itself. These patterns belong to Jinja, ERB and Helm.
        static const Regex foreign = *Regex::compile(R"(\{%|<%|[^\w)]\.(Values|Release)\.)");
        static const Regex place = *Regex::compile(R"(^template: FILE:(\d+):(?s:.*))");
        for (const Complaint& complaint : m_loader.complaintsAbout(m_document.text, m_loads)) {
            const bool isLater = m_loader.mayBeNewer() && complaint.words.ends_with("not defined");
            Place at{.file = m_document.place.file, .line = std::max(m_document.place.line, 1), .column = 1};
            std::string words = complaint.words;
            if (place.matches(words)) {
                at.line += std::stoi(place.replaceAll(words, "$1")) - 1;
                words = "template:" + words.substr(words.find(": ", words.find("FILE")) + 1);
            }
            add(at, words,
                foreign.matches(m_document.text) ? Doubt::Placeholder
                    : isLater                    ? Doubt::LaterRelease
                                                 : Doubt::None);
        }
    }

    void read()
    {
        const bool hasText = !m_document.text.empty() || m_document.root->isNull();
        std::string text = hasText ? m_document.text : writtenYaml(*m_document.root);
        std::optional<yaml::Node> tree;
        for (int reading = 0; reading < readingsMax; ++reading) {
            const auto complaints = m_loader.complaintsAbout(text, m_loads);
            const auto own = complaints.empty() ? nullptr : makeDocument(text, {.file = {}, .line = 1}).root;
            if (!own)
                return;
            if (!tree)
                tree = *m_document.root;
            std::vector<Spot> spots;
            addSpots(*own, *tree, true, spots);
            if (!take(complaints, spots))
                return;
            removeSetAside(*tree);
            text = writtenYaml(*tree);
        }
    }

    /// Records the errors, and edits the tree to get past the uncertain ones. Returns false if another pass would find
    /// nothing new.
    bool take(const std::vector<Complaint>& complaints, const std::vector<Spot>& spots)
    {
        static const Regex aboutKeys = *Regex::compile("can only be used with|at most one of ");
        std::vector<std::pair<const Complaint*, const Spot*>> placeholders;
        bool goesOn = true;
        for (const Complaint& complaint : complaints) {
            const Spot* spot = spotOf(spots, complaint);
            const bool isKey = !complaint.unknownKey.empty();
            const bool isBuiltIn = isKey && mayBeKnownKey(m_server, complaint.unknownKey);
            const Doubt doubt = isBuiltIn ? Doubt::LaterRelease : doubtOf(complaint, spot, spots);
            const yaml::Node* node = spot == nullptr ? nullptr : isKey ? spot->key : spot->value;
            if (!isBuiltIn)
                add(node == nullptr ? m_document.place : placeOf(*node, m_document.place.file), complaint.words, doubt,
                    isKey || says(complaint, aboutKeys));
            // Without an image or version, an unknown top-level key suggests that the file is for another program.
            const bool mayBeOthers = spot != nullptr && spot->isAtTop && m_server.image.empty() && !m_server.version;
            if (doubt == Doubt::LaterRelease && isKey && mayBeOthers)
                return false;
            if (doubt == Doubt::LaterRelease && isKey && spot != nullptr) {
                spot->key->part = setAside;
                m_hasLostKeys = true;
            } else if (doubt == Doubt::Placeholder) {
                placeholders.emplace_back(&complaint, spot);
            } else {
                goesOn = false;
            }
        }
        return goesOn &&
            std::ranges::all_of(placeholders, [&](const auto& one) { return fillIn(spots, one.second, *one.first); });
    }

    Doubt doubtOf(const Complaint& complaint, const Spot* spot, const std::vector<Spot>& spots)
    {
        static const Regex unknown = *Regex::compile(
            R"(unknown (function|relabel action|scrape protocol|.*role)|is not enabled|is experimental|function "\w+" not defined)");
        static const Regex missing = *Regex::compile(
            "^no (global|Slack|discord) |^missing .*(URL|url|key|token|chat_id|authorization)|^(either|one of) ");
        if (!m_isTemplate)
            m_isTemplate = isTemplateFile(m_document);
        if (*m_isTemplate || blamesPlaceholder(complaint, spot, spots))
            return Doubt::Placeholder;
        const std::string& key = complaint.unknownKey;
        const bool isNew =
            key.empty() ? says(complaint, unknown) : !isNeverKey(m_server.kind, key, spot != nullptr && spot->isAtTop);
        if ((m_loader.mayBeNewer() && isNew) || (m_hasLostKeys && says(complaint, missing)))
            return Doubt::LaterRelease;
        // Secrets are often separate values that are passed when the chart is installed.
        const bool isOfChart = says(complaint, missing) &&
            (!m_document.source.empty() || m_document.text == writtenYaml(*m_document.root));
        return isOfChart ? Doubt::AddedLater : Doubt::None;
    }

    const Server& m_server;
    const Loader& m_loader;
    const Document& m_document;
    Loads m_loads;
    std::vector<Refusal> m_refusals;
    /// Cached result: whether a templating tool processes the file before deployment.
    std::optional<bool> m_isTemplate;
    bool m_hasLostKeys = false;
};

std::vector<std::pair<const Document*, Loads>> filesOf(const Server& server, const File* main)
{
    std::vector<std::pair<const Document*, Loads>> out;
    const auto addNamed = [&](std::string_view key, Loads loads) {
        for (const Document* document : documentsNamed(server, *main, key))
            out.emplace_back(document, loads);
    };
    if (main != nullptr) {
        out.emplace_back(&main->document, Loads::Configuration);
        if (server.kind == Kind::Prometheus) {
            addNamed("scrape_config_files", Loads::Jobs);
            addNamed("rule_files", Loads::Rules);
        } else {
            addNamed("templates", Loads::Template);
        }
    }
    if (server.prometheus)
        for (const Document& document : server.prometheus->ruleResources)
            out.emplace_back(&document, Loads::RuleResource);
    return out;
}

} // namespace refused_files

std::vector<Refusal> refusalsIn(const Deployment& deployment)
{
    std::vector<Refusal> out;
    if (deployment.isRunning)
        return out; // running servers have accepted their files, and serve them reformatted
    const std::string none;
    std::set<std::tuple<Place, std::size_t, std::string>> seen;
    for (const Server& server : deployment.servers) {
        if (server.kind == Kind::Other || isAncient(server))
            continue;
        const File* main = configurationFile(server);
        const Loader loader(server, main == nullptr ? none : main->document.text);
        for (const auto& [document, loads] : refused_files::filesOf(server, main))
            if (document->known &&
                seen.emplace(document->place, std::hash<std::string>()(document->text), loader.identity()).second)
                std::ranges::move(
                    refused_files::Reader(server, loader, *document, loads).refusals(), std::back_inserter(out));
    }
    return out;
}

} // namespace halab::deploy::lint
