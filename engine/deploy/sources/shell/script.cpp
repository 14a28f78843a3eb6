#include "deploy/sources/shell/script.h"

#include "base/words.h"
#include "deploy/paths.h"
#include "deploy/sources/shell/tokens.h"
#include "deploy/sources/shell/words.h"
#include "deploy/sources/variables.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

namespace halab::deploy::shell {

namespace {

constexpr int commandsMax = 20'000; ///< Maximum number of commands interpreted, including loop iterations.
constexpr int blocksMax = 30; ///< Maximum nesting of functions, loops and branches.

/// A half-open range of token indexes.
struct Range {
    std::size_t begin = 0, end = 0;
};

/// Implements readScript(). The functions that handle a construct take the index of its first token and return the
/// index after it.
class Runner {
public:
    Runner(const std::map<std::string, std::string>& files, const std::string& file, const Use& use)
        : m_files(files)
        , m_tokens(readTokens(files.at(file)))
        , m_file(file)
        , m_use(use)
    {
        m_values.folder = folderOf(file);
        m_values.scriptFolder = m_values.folder;
    }

    std::vector<Gap> run()
    {
        run({.begin = 0, .end = m_tokens.size()});
        if (m_left <= 0 || m_isTooDeep)
            m_gaps.push_back({.why = Gap::Why::CutOff,
                .aspect = Aspect::All,
                .place = {.file = m_file},
                .text = filled(
                    Words::tr("This script was not read to its end. HA Lab follows %1 commands, in blocks %2 deep."),
                    {std::to_string(commandsMax), std::to_string(blocksMax)})});
        return std::move(m_gaps);
    }

private:
    const Token& at(std::size_t index) const { return m_tokens[std::min(index, m_tokens.size() - 1)]; }

    void run(Range range)
    {
        if (++m_depth <= blocksMax)
            for (std::size_t i = range.begin; i < range.end && m_left > 0;)
                i = std::max(i + 1, command(i, range.end));
        m_isTooDeep = m_isTooDeep || m_depth > blocksMax;
        --m_depth;
    }

    /// Interprets the command at token `i` and returns the index of the next one.
    std::size_t command(std::size_t i, std::size_t end)
    {
        const Token& first = at(i);
        if (first.kind == Token::Kind::Operator)
            return i + 1;
        if (first.text == "for")
            return forLoop(i, end);
        if (first.text == "while" || first.text == "until")
            return whileLoop(i, end);
        if (first.text == "if" || first.text == "case")
            return branches(i, end);
        if (at(i + 1).is("(") && at(i + 2).is(")"))
            return function(i, i + 3, first.text, end);
        if (first.text == "function")
            return function(i, at(i + 2).is("(") ? i + 4 : i + 2, at(i + 1).text, end);
        constexpr std::array<std::string_view, 9> passed{"!", "{", "}", "do", "done", "then", "else", "fi", "time"};
        if (std::ranges::find(passed, first.text) != passed.end())
            return i + 1;
        const auto last = endOfCommand(i, end);
        simple({.begin = i, .end = last});
        return last;
    }

    std::size_t endOfCommand(std::size_t i, std::size_t end) const
    {
        while (i < end && m_tokens[i].kind == Token::Kind::Word)
            ++i;
        return i;
    }

    /// Returns the index of the `close` keyword that matches the `opening` keyword at `i`, or `end` if there is none.
    std::size_t closing(
        std::size_t i, std::size_t end, const std::vector<std::string_view>& opening, std::string_view close) const
    {
        int open = 0;
        bool isFirst = true; // keywords only count at the start of a command
        for (; i < end; ++i) {
            const Token& token = m_tokens[i];
            if (isFirst && std::ranges::find(opening, token.text) != opening.end())
                ++open;
            if (isFirst && token.text == close && --open <= 0)
                return i;
            isFirst = token.kind == Token::Kind::Operator || token.text == "do" || token.text == "then" ||
                token.text == "else" || token.text == "{" || token.text == "!";
        }
        return end;
    }

    std::size_t skipSeparators(std::size_t i, std::size_t end) const
    {
        while (i < end && m_tokens[i].is(";"))
            ++i;
        return i;
    }

    std::vector<Text> expand(Range range) const
    {
        std::vector<Text> out;
        for (std::size_t i = range.begin; i < range.end; ++i) {
            const Token& token = m_tokens[i];
            auto words = expandWord(token.text, {.file = m_file, .line = token.line, .column = token.column}, m_values);
            std::ranges::move(words, std::back_inserter(out));
        }
        return out;
    }

    std::size_t forLoop(std::size_t i, std::size_t end)
    {
        const auto done = closing(i, end, {"for", "while", "until"}, "done");
        const std::string name = at(i + 1).text;
        const auto listEnd = endOfCommand(i + 1, done);
        std::size_t body = listEnd;
        while (body < done && !m_tokens[body].isWord("do"))
            ++body;
        if (!at(i + 2).isWord("in")) { // loops over the script's arguments, or is a C-style for ((…))
            guess({.begin = i, .end = body}, {.begin = body, .end = done}, {name});
            return done + 1;
        }
        for (const Text& word : expand({.begin = i + 3, .end = listEnd})) {
            if (--m_left <= 0)
                break;
            m_values.variables[name] = {word};
            run({.begin = body, .end = done});
        }
        return done + 1;
    }

    std::size_t whileLoop(std::size_t i, std::size_t end)
    {
        const auto done = closing(i, end, {"for", "while", "until"}, "done");
        guess({}, {.begin = i + 1, .end = done}, {});
        return done + 1;
    }

    /// Interprets a loop with an unknown number of iterations once. The variables that it assigns, and those in
    /// `changed`, are unknown before and after it.
    void guess(Range head, Range range, std::vector<std::string> changed)
    {
        for (const Range part : {head, range})
            for (std::size_t i = part.begin; i < part.end; ++i)
                if (const auto name = assigned(m_tokens[i]); !name.empty())
                    changed.push_back(name);
        forget(changed);
        run(range);
        forget(changed);
    }

    void forget(const std::vector<std::string>& names)
    {
        for (const std::string& name : names)
            m_values.variables[name] = {Text{.value = "${" + name + "}", .place = {.file = m_file}, .known = false}};
    }

    /// Interprets all branches of an `if` or `case` and returns the index after it.
    std::size_t branches(std::size_t i, std::size_t end)
    {
        const bool isCase = at(i).text == "case";
        const auto last = closing(i, end, {at(i).text}, isCase ? "esac" : "fi");
        const auto before = m_values.variables;
        m_left -= 1 + static_cast<int>(before.size() / 100); // charge for copying many variables
        for (std::size_t from = i + 1; from < last;) {
            // Skip "elif", and "case" patterns up to their closing parenthesis.
            if (isCase && (from == i + 1 || at(from - 1).is(";;")))
                while (from < last && !m_tokens[from].is(")"))
                    ++from;
            else if (m_tokens[from].isWord("elif"))
                ++from;
            else
                from = std::max(from + 1, command(from, last));
        }
        // A newly set default ("if [ -z $X ]; then X=1") stays known, but a variable with two possible values does not.
        std::vector<std::string> changed;
        for (const auto& [name, old] : before)
            if (const auto& now = m_values.variables[name]; !isEqual(old, now))
                changed.push_back(name);
        forget(changed);
        return last + 1;
    }

    static bool isEqual(const std::vector<Text>& a, const std::vector<Text>& b)
    {
        return std::ranges::equal(a, b,
            [](const Text& one, const Text& other) { return one.known == other.known && one.value == other.value; });
    }

    std::size_t function(std::size_t i, std::size_t body, const std::string& name, std::size_t end)
    {
        body = skipSeparators(body, end);
        if (!at(body).isWord("{"))
            return i + 1;
        const auto last = closing(body, end, {"{"}, "}");
        m_functions[name] = {.begin = body + 1, .end = last};
        return last + 1;
    }

    /// Returns NAME if the token is "NAME=…" or "NAME+=…", otherwise an empty string.
    static std::string assigned(const Token& token)
    {
        const auto equals = token.text.find('=');
        if (token.kind != Token::Kind::Word || equals == std::string::npos || equals == 0)
            return {};
        const auto name = token.text.substr(0, equals - (token.text[equals - 1] == '+' ? 1 : 0));
        const bool isName = std::ranges::all_of(name, [](char c) {
            return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
        });
        return isName ? name : std::string();
    }

    void assign(const Token& token, const std::string& name)
    {
        const Place place{.file = m_file, .line = token.line, .column = token.column};
        const std::string_view text = token.text;
        const bool isAdded = text.substr(name.size()).starts_with('+');
        const auto written = text.substr(name.size() + (isAdded ? 2 : 1));
        std::vector<Text> value;
        if (written.starts_with('(') && written.ends_with(')')) {
            for (const Token& word : readTokens(written.substr(1, written.size() - 2)))
                if (word.kind == Token::Kind::Word)
                    std::ranges::move(
                        expandWord(word.text,
                            {.file = m_file, .line = token.line + word.line - 1, .column = word.column}, m_values),
                        std::back_inserter(value));
        } else {
            // Assignments do no word splitting, as if the value were quoted.
            Text whole{.value = {}, .place = place};
            for (const Text& part : expandWord(written, place, m_values)) {
                whole.value += (whole.value.empty() ? "" : " ") + part.value;
                whole.known = whole.known && part.known;
            }
            value = {whole};
        }
        auto& variable = m_values.variables[name];
        if (!isAdded) {
            variable = std::move(value);
        } else if (written.starts_with('(') || variable.empty()) {
            std::ranges::move(value, std::back_inserter(variable));
        } else {
            const bool isShort = variable.front().value.size() + value.front().value.size() <= textMax;
            variable.front().value += isShort ? value.front().value : "";
            variable.front().known = variable.front().known && value.front().known && isShort;
        }
    }

    void simple(Range range)
    {
        --m_left;
        while (range.begin < range.end &&
            (at(range.begin).text == "export" || at(range.begin).text == "local" || at(range.begin).text == "readonly"))
            ++range.begin;
        auto command = range.begin;
        while (command < range.end && !assigned(m_tokens[command]).empty())
            ++command;
        if (command == range.end) {
            for (auto i = range.begin; i < range.end; ++i)
                assign(m_tokens[i], assigned(m_tokens[i]));
            return;
        }
        const auto words = expand({.begin = command, .end = range.end});
        if (words.empty())
            return;
        const std::string& program = words.front().value;
        if (const auto found = m_functions.find(program); found != m_functions.end())
            call(found->second, words);
        else if (words.size() > 1 && words[1].known && program == "cd")
            m_values.folder = pathOf(words[1].value);
        else if (words.size() > 1 && (program == "." || program == "source"))
            takeVariables(pathOf(words[1].value));
        else
            m_use({.words = words, .folder = m_values.folder});
    }

    std::string pathOf(const std::string& written) const
    {
        return written.starts_with(here) ? withoutHere(written) : pathFrom(m_values.folder, written);
    }

    /// Handles `source`: loads the variable assignments in the file `name`.
    void takeVariables(const std::string& name)
    {
        const auto found = m_files.find(name);
        if (found != m_files.end())
            for (auto& [variable, value] : readEnvironmentFile(found->second, name, {}, &m_gaps))
                m_values.variables[variable] = {value};
    }

    void call(Range body, const std::vector<Text>& words)
    {
        auto outer = std::exchange(m_values.arguments, {words.begin() + 1, words.end()});
        const bool hadArguments = std::exchange(m_values.hasArguments, true);
        run(body);
        m_values.arguments = std::move(outer);
        m_values.hasArguments = hadArguments;
    }

    const std::map<std::string, std::string>& m_files;
    std::vector<Token> m_tokens;
    const std::string& m_file;
    const Use& m_use;
    Values m_values;
    std::map<std::string, Range, std::less<>> m_functions;
    int m_left = commandsMax;
    int m_depth = 0;
    bool m_isTooDeep = false;
    std::vector<Gap> m_gaps;
};

} // namespace

std::vector<Gap> readScript(const std::map<std::string, std::string>& files, const std::string& name, const Use& use)
{
    return Runner(files, name, use).run();
}

} // namespace halab::deploy::shell
