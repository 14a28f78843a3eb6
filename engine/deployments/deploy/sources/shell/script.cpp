#include "deploy/sources/shell/script.h"

#include "base/ascii.h"
#include "base/i18n.h"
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
constexpr int blockDepthMax = 30; ///< Maximum nesting of functions, loops and branches.

/// A half-open range of token indexes.
struct TokenRange {
    std::size_t begin = 0, end = 0;
};

/// Interprets a shell script for readScript(). A method that handles a shell construct, such as a loop, takes the index
/// of the construct's first token. It returns the index after the construct's last token.
class ScriptInterpreter {
public:
    ScriptInterpreter(
        const std::map<std::string, std::string>& files, const std::string& file, const CommandCallback& onCommand)
        : m_files(files)
        , m_tokens(readTokens(files.at(file)))
        , m_file(file)
        , m_onCommand(onCommand)
    {
        m_state.folder = folderOf(file);
        m_state.scriptFolder = m_state.folder;
    }

    std::vector<Gap> run()
    {
        run({.begin = 0, .end = m_tokens.size()});
        if (m_remainingCommands <= 0 || m_isTooDeep)
            m_gaps.push_back({.reason = Gap::Reason::Truncated,
                .aspect = ServerAspect::All,
                .location = {.file = m_file},
                .text = formatText(
                    I18n::tr("This script was not read to its end. HA Lab follows %1 commands, in blocks %2 deep."),
                    {std::to_string(commandsMax), std::to_string(blockDepthMax)})});
        return std::move(m_gaps);
    }

private:
    const ShellToken& tokenAt(std::size_t index) const { return m_tokens[std::min(index, m_tokens.size() - 1)]; }

    void run(TokenRange range)
    {
        if (++m_depth <= blockDepthMax)
            for (std::size_t i = range.begin; i < range.end && m_remainingCommands > 0;)
                i = std::max(i + 1, runCommand(i, range.end));
        m_isTooDeep = m_isTooDeep || m_depth > blockDepthMax;
        --m_depth;
    }

    /// Interprets the command at token `i` and returns the index of the next one.
    std::size_t runCommand(std::size_t i, std::size_t end)
    {
        const ShellToken& first = tokenAt(i);
        if (first.kind == ShellToken::Kind::Operator)
            return i + 1;
        if (first.text == "for")
            return runForLoop(i, end);
        if (first.text == "while" || first.text == "until")
            return runWhileLoop(i, end);
        if (first.text == "if" || first.text == "case")
            return runBranches(i, end);
        if (tokenAt(i + 1).isOperator("(") && tokenAt(i + 2).isOperator(")"))
            return defineFunction(i, i + 3, first.text, end);
        if (first.text == "function")
            return defineFunction(i, tokenAt(i + 2).isOperator("(") ? i + 4 : i + 2, tokenAt(i + 1).text, end);
        constexpr std::array<std::string_view, 9> skippedKeywords{
            "!", "{", "}", "do", "done", "then", "else", "fi", "time"};
        if (std::ranges::contains(skippedKeywords, first.text))
            return i + 1;
        const auto last = endOfCommand(i, end);
        runSimpleCommand({.begin = i, .end = last});
        return last;
    }

    std::size_t endOfCommand(std::size_t i, std::size_t end) const
    {
        while (i < end && m_tokens[i].kind == ShellToken::Kind::Word)
            ++i;
        return i;
    }

    /// Returns the index of the `close` keyword that matches the `opening` keyword at `i`, or `end` if there is none.
    std::size_t findClosingKeyword(
        std::size_t i, std::size_t end, const std::vector<std::string_view>& opening, std::string_view close) const
    {
        int open = 0;
        bool isCommandStart = true; // keywords only count at the start of a command
        for (; i < end; ++i) {
            const ShellToken& token = m_tokens[i];
            if (isCommandStart && std::ranges::contains(opening, token.text))
                ++open;
            if (isCommandStart && token.text == close && --open <= 0)
                return i;
            isCommandStart = token.kind == ShellToken::Kind::Operator || token.text == "do" || token.text == "then" ||
                token.text == "else" || token.text == "{" || token.text == "!";
        }
        return end;
    }

    std::size_t skipSeparators(std::size_t i, std::size_t end) const
    {
        while (i < end && m_tokens[i].isOperator(";"))
            ++i;
        return i;
    }

    std::vector<SourceValue> expand(TokenRange range) const
    {
        std::vector<SourceValue> out;
        for (std::size_t i = range.begin; i < range.end; ++i) {
            const ShellToken& token = m_tokens[i];
            auto words = expandWord(token.text, {.file = m_file, .line = token.line, .column = token.column}, m_state);
            std::ranges::move(words, std::back_inserter(out));
        }
        return out;
    }

    /// Returns true if the loop with this `body` waits between its attempts, and does not read its variable `name`.
    bool isRetryLoop(TokenRange body, const std::string& name) const
    {
        bool sleeps = false;
        for (std::size_t i = body.begin; i < body.end; ++i) {
            const std::string& text = m_tokens[i].text;
            if (text.contains("$" + name) || text.contains("${" + name))
                return false;
            sleeps = sleeps || m_tokens[i].isWord("sleep");
        }
        return sleeps;
    }

    std::size_t runForLoop(std::size_t i, std::size_t end)
    {
        const auto done = findClosingKeyword(i, end, {"for", "while", "until"}, "done");
        const std::string name = tokenAt(i + 1).text;
        const auto listEnd = endOfCommand(i + 1, done);
        std::size_t body = listEnd;
        while (body < done && !m_tokens[body].isWord("do"))
            ++body;
        if (!tokenAt(i + 2).isWord("in")) { // loops over the script's arguments, or is a C-style for ((…))
            runUnknownLoop({.begin = i, .end = body}, {.begin = body, .end = done}, {name});
            return done + 1;
        }
        constexpr std::size_t unrolledRetriesMax = 50;
        const auto words = expand({.begin = i + 3, .end = listEnd});
        // Following each attempt would use up the limit on commands.
        if (words.size() > unrolledRetriesMax && isRetryLoop({.begin = body, .end = done}, name)) {
            runUnknownLoop({}, {.begin = body, .end = done}, {name});
            return done + 1;
        }
        for (const SourceValue& word : words) {
            if (--m_remainingCommands <= 0)
                break;
            m_state.variables[name] = {word};
            run({.begin = body, .end = done});
        }
        return done + 1;
    }

    std::size_t runWhileLoop(std::size_t i, std::size_t end)
    {
        const auto done = findClosingKeyword(i, end, {"for", "while", "until"}, "done");
        runUnknownLoop({}, {.begin = i + 1, .end = done}, {});
        return done + 1;
    }

    /// Interprets a loop with an unknown number of iterations by running its body, `range`, once. Variables that are
    /// assigned in `head` or `range` become unknown, both before and after the body. `changed` names further variables
    /// to treat this way.
    void runUnknownLoop(TokenRange head, TokenRange range, std::vector<std::string> changed)
    {
        for (const TokenRange part : {head, range})
            for (std::size_t i = part.begin; i < part.end; ++i)
                if (const auto name = assignedName(m_tokens[i]); !name.empty())
                    changed.push_back(name);
        markUnknown(changed);
        run(range);
        markUnknown(changed);
    }

    void markUnknown(const std::vector<std::string>& names)
    {
        for (const std::string& name : names)
            m_state.variables[name] = {
                SourceValue{.value = "${" + name + "}", .location = {.file = m_file}, .known = false}};
    }

    /// Interprets all branches of an `if` or `case` and returns the index after it.
    std::size_t runBranches(std::size_t i, std::size_t end)
    {
        const bool isCase = tokenAt(i).text == "case";
        const auto last = findClosingKeyword(i, end, {tokenAt(i).text}, isCase ? "esac" : "fi");
        const auto before = m_state.variables;
        m_remainingCommands -= 1 + static_cast<int>(before.size() / 100); // charge for copying many variables
        for (std::size_t from = i + 1; from < last;) {
            // Skip "elif", and "case" patterns up to their closing parenthesis.
            if (isCase && (from == i + 1 || tokenAt(from - 1).isOperator(";;")))
                while (from < last && !m_tokens[from].isOperator(")"))
                    ++from;
            else if (m_tokens[from].isWord("elif"))
                ++from;
            else
                from = std::max(from + 1, runCommand(from, last));
        }
        // A variable that a branch changes becomes unknown, because it has two possible values. A variable that a
        // branch first defines stays known, as in "if [ -z $X ]; then X=1".
        std::vector<std::string> changed;
        for (const auto& [name, old] : before)
            if (const auto& now = m_state.variables[name]; !isEqual(old, now))
                changed.push_back(name);
        markUnknown(changed);
        return last + 1;
    }

    static bool isEqual(const std::vector<SourceValue>& a, const std::vector<SourceValue>& b)
    {
        return std::ranges::equal(a, b, [](const SourceValue& left, const SourceValue& right) {
            return left.known == right.known && left.value == right.value;
        });
    }

    std::size_t defineFunction(std::size_t i, std::size_t body, const std::string& name, std::size_t end)
    {
        body = skipSeparators(body, end);
        if (!tokenAt(body).isWord("{"))
            return i + 1;
        const auto last = findClosingKeyword(body, end, {"{"}, "}");
        m_functions[name] = {.begin = body + 1, .end = last};
        return last + 1;
    }

    /// Returns NAME if the token is "NAME=…" or "NAME+=…", otherwise an empty string.
    static std::string assignedName(const ShellToken& token)
    {
        const auto equals = token.text.find('=');
        if (token.kind != ShellToken::Kind::Word || equals == std::string::npos || equals == 0)
            return {};
        const auto name = token.text.substr(0, equals - (token.text[equals - 1] == '+' ? 1 : 0));
        return std::ranges::all_of(name, isAsciiWordCharacter) ? name : std::string();
    }

    void assign(const ShellToken& token, const std::string& name)
    {
        const SourceLocation location{.file = m_file, .line = token.line, .column = token.column};
        const std::string_view text = token.text;
        const bool isAppend = text.substr(name.size()).starts_with('+');
        const auto valueText = text.substr(name.size() + (isAppend ? 2 : 1));
        std::vector<SourceValue> value;
        if (valueText.starts_with('(') && valueText.ends_with(')')) {
            for (const ShellToken& word : readTokens(valueText.substr(1, valueText.size() - 2)))
                if (word.kind == ShellToken::Kind::Word)
                    std::ranges::move(
                        expandWord(word.text,
                            {.file = m_file, .line = token.line + word.line - 1, .column = word.column}, m_state),
                        std::back_inserter(value));
        } else {
            // Assignments do no word splitting, as if the value were quoted.
            SourceValue combined{.value = {}, .location = location};
            for (const SourceValue& part : expandWord(valueText, location, m_state)) {
                combined.value += (combined.value.empty() ? "" : " ") + part.value;
                combined.known = combined.known && part.known;
            }
            value = {combined};
        }
        auto& variable = m_state.variables[name];
        if (!isAppend) {
            variable = std::move(value);
        } else if (valueText.starts_with('(') || variable.empty()) {
            std::ranges::move(value, std::back_inserter(variable));
        } else {
            const bool fitsLimit = variable.front().value.size() + value.front().value.size() <= wordBytesMax;
            variable.front().value += fitsLimit ? value.front().value : "";
            variable.front().known = variable.front().known && value.front().known && fitsLimit;
        }
    }

    void runSimpleCommand(TokenRange range)
    {
        --m_remainingCommands;
        while (range.begin < range.end &&
            (tokenAt(range.begin).text == "export" || tokenAt(range.begin).text == "local" ||
                tokenAt(range.begin).text == "readonly"))
            ++range.begin;
        auto command = range.begin;
        while (command < range.end && !assignedName(m_tokens[command]).empty())
            ++command;
        if (command == range.end) {
            for (auto i = range.begin; i < range.end; ++i)
                assign(m_tokens[i], assignedName(m_tokens[i]));
            return;
        }
        const auto words = expand({.begin = command, .end = range.end});
        if (words.empty())
            return;
        const std::string& program = words.front().value;
        if (const auto found = m_functions.find(program); found != m_functions.end())
            callFunction(found->second, words);
        else if (words.size() > 1 && words[1].known && program == "cd")
            m_state.folder = resolveCommandPath(m_state.folder, words[1].value);
        else if (words.size() > 1 && (program == "." || program == "source"))
            sourceFile(resolveCommandPath(m_state.folder, words[1].value));
        else
            m_onCommand({.words = words, .folder = m_state.folder});
    }

    /// Handles `source`: loads the variable assignments in the file `name`.
    void sourceFile(const std::string& name)
    {
        const auto found = m_files.find(name);
        if (found != m_files.end())
            for (auto& [variable, value] : readEnvironmentFile(found->second, name, {}, &m_gaps))
                m_state.variables[variable] = {value};
    }

    void callFunction(TokenRange body, const std::vector<SourceValue>& words)
    {
        auto outer = std::exchange(m_state.arguments, {words.begin() + 1, words.end()});
        const bool hadArguments = std::exchange(m_state.hasArguments, true);
        run(body);
        m_state.arguments = std::move(outer);
        m_state.hasArguments = hadArguments;
    }

    const std::map<std::string, std::string>& m_files;
    std::vector<ShellToken> m_tokens;
    const std::string& m_file;
    const CommandCallback& m_onCommand;
    ShellState m_state;
    std::map<std::string, TokenRange, std::less<>> m_functions;
    int m_remainingCommands = commandsMax;
    int m_depth = 0;
    bool m_isTooDeep = false;
    std::vector<Gap> m_gaps;
};

} // namespace

std::vector<Gap> readScript(
    const std::map<std::string, std::string>& files, const std::string& name, const CommandCallback& onCommand)
{
    return ScriptInterpreter(files, name, onCommand).run();
}

} // namespace halab::deploy::shell
