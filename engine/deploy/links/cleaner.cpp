#include "deploy/links/cleaner.h"

#include "base/ascii.h"
#include "base/json.h"
#include "base/letters.h"
#include "base/text.h"
#include "base/utf8.h"
#include "base/words.h"
#include "base/yaml_syntax.h"
#include "deploy/targets/secret_words.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

namespace halab::links {

namespace cleaner_detail {

constexpr auto none = std::string::npos;
/// Of the password `removedWord`, so that who had the right one still gets in.
constexpr char removedHash[] = "$2b$04$removedremovedremoved.pjzF0GCM2khxAYLPd5BqUBhJ7O8rbHS";
constexpr char harmlessHeaders[] = " accept content-type host user-agent x-scope-orgid subject to cc from reply-to ";

bool isOneOf(std::string_view words, const std::string& word) { return words.find(" " + word + " ") != none; }
bool has(std::string_view text, std::string_view part) { return text.find(part) != none; }

/// Words that people write, none of which speaks of a secret.
bool isPlain(std::string_view comment)
{
    constexpr std::size_t wordMax = 20, mixedMax = 4; // "v2", "15s"
    auto words = lowerAscii(std::string(comment));
    std::ranges::replace_if(
        words, [](char c) { return (c < 'a' || c > 'z') && (c < '0' || c > '9'); }, ' ');
    return !has(comment, "@") && std::ranges::none_of(splitAt(words, ' '), [](const std::string& word) {
        return word.size() > (word.find_first_of("0123456789") == none ? wordMax : mixedMax + 1) ||
            deploy::soundsSecret(word) || isSecretName(word) || isOneOf(" pass pw pin login user http https ", word);
    });
}

/// Of a comment that is an order to `halab check`, without the reason that follows it; else nothing.
std::string_view orderIn(std::string_view comment)
{
    constexpr std::string_view order = "# halab: allow ";
    const auto end = comment.find_first_not_of("abcdefghijklmnopqrstuvwxyz-,", order.size());
    return comment.starts_with(order) ? comment.substr(0, end) : "#";
}

/// Where a scalar ends that begins at `at`, and where its text begins: a block's first line may have a comment.
std::pair<std::size_t, std::size_t> spanOf(const std::string& text, std::size_t at, const yaml::SyntaxNode& node)
{
    auto end = at;
    if (const char quote = text[at]; !node.isPlain && (quote == '"' || quote == '\'')) {
        for (++end; end < text.size() && (text[end] != quote || text.compare(end, 2, "''") == 0); ++end)
            end += text[end] == (quote == '"' ? '\\' : '\'') ? 1 : 0;
        return {at, std::min(end + 1, text.size())};
    }
    if (text[at] == '|' || text[at] == '>')
        end = at = std::min(text.find('\n', at), text.size());
    for (const char c : node.text)
        if (asciiSpace.find(c) == none)
            end = std::min(text.find_first_not_of(asciiSpace, end), text.size() - 1) + 1;
    return {at, end};
}

} // namespace cleaner_detail

/// What a value is, by the keys above it.
struct Cleaner::Setting {
    enum class Below { Settings, Parameters, Headers, Secrets };

    std::string key = {};
    std::string receiver = {}; ///< "webhook_configs"
    Below below = Below::Settings; ///< of a map: what its members are
    bool isSecret = false;

    Setting member(const std::string& name) const
    {
        using cleaner_detail::isOneOf;
        const auto small = lowerAscii(name);
        const bool isParameter = below == Below::Parameters || name.starts_with("__param_");
        const bool isAll = (below == Below::Secrets && name != "files") ||
            (below == Below::Headers && !isOneOf(cleaner_detail::harmlessHeaders, small)) ||
            (isParameter &&
                (deploy::soundsSecret(name) || isSecretName("_" + name) || isOneOf(" community code sig ", small))) ||
            isOneOf(" proxy_connect_header basic_auth_users stringData ", name);
        Setting out{.key = name,
            .receiver = name.ends_with("_configs") ? name : receiver,
            .isSecret = isAll || isSecretName(name)};
        if (isAll)
            out.below = Below::Secrets;
        else if (isOneOf(" headers http_headers ", name))
            out.below = Below::Headers;
        else if (isOneOf(" params endpoint_params environment ", name))
            out.below = Below::Parameters;
        return out;
    }
    /// Alertmanager itself hides these.
    bool isSecretAddress() const
    {
        return key.ends_with("webhook_url") || key.ends_with("slack_api_url") ||
            (key == "url" && receiver == "webhook_configs") || (key == "api_url" && receiver == "slack_configs");
    }
};

/// One document of YAML or JSON.
class Cleaner::Document {
public:
    Document(Cleaner& cleaner, std::string name, const std::string& text, yaml::SyntaxTree tree)
        : m_cleaner(cleaner)
        , m_name(std::move(name))
        , m_text(text)
        , m_tree(std::move(tree))
    {
    }

    /// Nothing where the result does not say what it should.
    std::optional<std::string> cleaned(int linesBefore)
    {
        if (!m_tree.empty())
            walk(0, {});
        auto out = written();
        const auto read = yaml::parseSyntax(out, yaml::Dialect::GoV3);
        if (!read || !std::ranges::equal(*read, m_tree, {}, &yaml::SyntaxNode::text, &yaml::SyntaxNode::text))
            return std::nullopt;
        for (const auto& [index, change] : m_changes) {
            const auto line = std::to_string(linesBefore + m_tree[index].line);
            m_cleaner.note(filled(Words::tr("%1, line %2"), {m_name, line}), change.key);
        }
        return out;
    }

private:
    struct Change {
        std::string key, text;
    };

    void walk(std::size_t index, const Setting& setting)
    {
        using Kind = yaml::SyntaxNode::Kind;
        const auto& node = m_tree[index];
        if (node.kind == Kind::Alias && m_followed.emplace(node.target, setting.key, setting.isSecret).second)
            walk(node.target, setting);
        if (node.kind == Kind::Scalar) {
            const auto change = m_changes.find(index);
            const auto& now = change == m_changes.end() ? node.text : change->second.text;
            if (auto text = m_cleaner.setting(setting, now); text != now)
                m_changes[index] = {.key = setting.key, .text = std::move(text)};
        }
        for (std::size_t i = 0; node.kind == Kind::Sequence && i < node.children.size(); ++i)
            walk(node.children[i], setting);
        for (std::size_t i = 0; node.kind == Kind::Map && i + 1 < node.children.size(); i += 2) {
            const auto& key = m_tree[node.children[i]].text;
            auto member = key == "<<" ? setting : setting.member(key);
            member.isSecret = member.isSecret || ((key == "value" || key == "replacement") && namesSecret(node));
            walk(node.children[i + 1], member);
        }
    }

    /// {name: DB_PASSWORD, value: …}, {target_label: __param_token, replacement: …}
    bool namesSecret(const yaml::SyntaxNode& map) const
    {
        for (std::size_t i = 0; i + 1 < map.children.size(); i += 2)
            if (cleaner_detail::isOneOf(" name target_label ", m_tree[map.children[i]].text))
                return Setting().member(m_tree[map.children[i + 1]].text).isSecret;
        return false;
    }

    /// Where the next scalar begins, behind its anchor and its tag.
    std::size_t beginOf(const yaml::SyntaxNode& node)
    {
        for (; m_at < m_text.size() && m_place < std::pair(node.line, node.column); ++m_place.second) {
            if (m_text[m_at] == '\n')
                m_place = {m_place.first + 1, 0};
            m_at += decodeUtf8(std::string_view(m_text).substr(m_at)).size;
        }
        auto at = m_at;
        while (at < m_text.size() && (m_text[at] == '&' || m_text[at] == '!'))
            at = m_text.find_first_not_of(asciiSpace, m_text.find_first_of(asciiSpace, at));
        return std::min(at, m_text.size());
    }

    /// Comments are what stands between scalars.
    std::string written()
    {
        std::string out;
        std::size_t done = 0;
        const auto between = [&](std::size_t end) {
            return m_cleaner.withoutComments(
                m_name, std::string_view(m_text).substr(done, end - done), m_changes.empty());
        };
        for (std::size_t i = 0; i < m_tree.size(); ++i) {
            auto& node = m_tree[i];
            if (node.kind != yaml::SyntaxNode::Kind::Scalar || node.text.empty())
                continue;
            const auto begin = std::max(done, beginOf(node));
            const auto [text, end] = cleaner_detail::spanOf(m_text, begin, node);
            if (const auto change = m_changes.find(i); change != m_changes.end()) {
                node.text = change->second.text;
                out += between(begin) + json::quotePlain(node.text);
            } else {
                out += between(text) + m_text.substr(text, end - text);
            }
            done = end;
        }
        return out + m_cleaner.m_text.cleaned(between(m_text.size())); // the parser stops at the document's end
    }

    Cleaner& m_cleaner;
    std::string m_name;
    const std::string& m_text;
    yaml::SyntaxTree m_tree;
    std::map<std::size_t, Change> m_changes; ///< by the index of the scalar
    std::set<std::tuple<std::size_t, std::string, bool>> m_followed; ///< aliases
    std::size_t m_at = 0; ///< how far beginOf() has counted,
    std::pair<int, int> m_place{1, 1}; ///< and its line and column
};

Cleaner::Cleaner(Comments comments, std::string published)
    : m_comments(comments)
    , m_published(std::move(published))
{
}

std::string Cleaner::file(const std::string& name, const std::string& given)
{
    using cleaner_detail::has;
    auto text = toUtf8(given);
    const auto word = trimSpace(text);
    if (word.empty() || word == "stand-in" || word == removedWord)
        return text;
    const bool isYaml = name.ends_with(".yml") || name.ends_with(".yaml") || name.ends_with(".json");
    const bool isOneLine = !has(word, "\n");
    const bool isTemplate = !isYaml && has(word, "{{") && has(word, "define");
    if (isTemplate || word.starts_with("-----BEGIN "))
        return value(name, {}, text);
    const bool hasSettings = has(text, ": ") || has(text, ":\n") || has(text, ":\r") || has(text, "\":") ||
        (isYaml && (word.starts_with('#') || word == "[]" || word == "{}"));
    if (hasSettings && !(isOneLine && !isYaml && deploy::soundsSecret(fileNameOf(name))))
        return documents(name, text);
    // What password_file or url_file name, or whatever else cannot be judged.
    const bool isAddress =
        word.starts_with("http") && has(word, "://") && word.find_first_of(asciiSpace) == std::string::npos;
    auto out = isAddress ? m_text.address(word, true) : removedWord;
    if (out == word)
        return text;
    note(name, isAddress ? std::string() : Words::tr("the whole file"));
    return out;
}

std::string Cleaner::documents(const std::string& name, const std::string& text)
{
    std::string out;
    int lines = 0;
    for (std::size_t at = 0, end = 0; at < text.size(); at = end) {
        end = text.find("\n---", at);
        while (end != std::string::npos && text[end + 4] == '-') // a line of dashes begins no document
            end = text.find("\n---", end + 1);
        end = std::min(end, text.size() - 1) + 1;
        const auto one = text.substr(at, end - at);
        auto tree = yaml::parseSyntax(one, yaml::Dialect::GoV3);
        auto cleaned = tree ? Document(*this, name, one, std::move(*tree)).cleaned(lines) : std::nullopt;
        if (!cleaned) {
            const auto bare = withoutComments(name, one, m_text.cleaned(one, true) == one);
            cleaned = m_text.cleaned(bare, true);
            if (cleaned != bare)
                note(name, Words::tr("whatever may be a secret, because the file has a mistake"));
        }
        out += *cleaned;
        lines += static_cast<int>(std::ranges::count(one, '\n'));
    }
    return out;
}

std::string Cleaner::value(const std::string& where, const std::string& key, const std::string& text)
{
    Setting named;
    for (const auto& part : splitAt(key, '.'))
        if (part.find_first_not_of("0123456789") != std::string::npos) // else the place in a list
            named = named.member(part);
    auto out = setting(named, text);
    if (out != text)
        note(where, key);
    return out;
}

std::string Cleaner::setting(const Setting& setting, const std::string& text)
{
    using cleaner_detail::has;
    if (setting.isSecretAddress() && has(text, "://"))
        return m_text.address(text, true);
    if (!setting.isSecret || has(text, "-----BEGIN "))
        return m_text.cleaned(text);
    if (text.empty() || cleaner_detail::isOneOf(" true false null ~ ", text))
        return text;
    return text.size() + 1 == sizeof cleaner_detail::removedHash && text.starts_with("$2") ? cleaner_detail::removedHash
                                                                                           : removedWord;
}

/// Each leaves its #, so that lines keep their numbers.
std::string Cleaner::withoutComments(const std::string& name, std::string_view text, bool keepsPlain)
{
    namespace detail = cleaner_detail;
    std::string out;
    for (auto at = text.find('#'); at != detail::none; at = text.find('#')) {
        const bool isComment = at == 0 || asciiSpace.find(text[at - 1]) != detail::none;
        const auto comment = text.substr(at, isComment ? text.find_first_of("\r\n", at) - at : 1);
        const bool stays = detail::has(m_published, comment) ||
            (keepsPlain && m_comments == Comments::Plain && detail::isPlain(comment));
        const auto left = stays ? comment : detail::orderIn(comment);
        if (left != comment)
            note(name, Words::tr("comments"));
        out.append(text.substr(0, at)).append(left);
        text.remove_prefix(at + comment.size());
    }
    return out.append(text);
}

void Cleaner::note(const std::string& where, const std::string& what)
{
    auto line = where + ": " + (what.empty() ? Words::tr("a password, a token or a part of an address") : what);
    if (std::ranges::find(m_removed, line) == m_removed.end())
        m_removed.push_back(std::move(line));
}

} // namespace halab::links
