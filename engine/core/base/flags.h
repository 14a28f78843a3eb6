#pragma once

// Command-line flags as the originals' parser (kingpin) takes them: --flag=value, --flag value,
// --flag / --no-flag for booleans, repeatable ones, and its error texts
// (`unknown long flag '--bogus'`, `expected argument for flag '--x'`).

#include "base/result.h"
#include "base/time.h"

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace halab {

class Flags {
public:
    /// `program` and `about` head the help page.
    Flags(std::string program, std::string about);

    // Each binds a flag (named without dashes) to a variable, whose present value is the default.
    void string(std::string name, std::string& out, std::string help);
    void strings(std::string name, std::vector<std::string>& out, std::string help); ///< repeatable
    void boolean(std::string name, bool& out, std::string help);
    void integer(std::string name, long long& out, std::string help);
    /// Flags of our own, with limits: anything else, also what is no number, is refused with
    /// `--speed must be from 0.1 to 50` or `--seed must be a whole number from 0 to 9`.
    void integer(std::string name, long long& out, long long least, long long most, std::string help);
    void number(std::string name, double& out, double least, double most, std::string help);
    void prometheusDuration(std::string name, Duration& out, std::string help); ///< "15d"
    void goDuration(std::string name, Duration& out, std::string help);         ///< "1m0s"
    void bytes(std::string name, long long& out, std::string help);             ///< "512MB"
    /// `isAlsoTaken`: further values, which `help` describes.
    void choice(std::string name, std::string& out, std::vector<std::string> choices, std::string help,
        bool (*isAlsoTaken)(std::string_view) = nullptr);
    /// A flag that is taken with a notice (--mesh.peer): `use` gets the value.
    void custom(std::string name, std::function<Status(std::string_view)> use, std::string help);
    /// Positional arguments; without this call any is an error.
    void arguments(std::string name, std::vector<std::string>& out, std::string help);

    struct Offer {
        std::string word, about;
    };
    /// What a shell may complete for the values of a flag, or for the arguments, by their name. Asked after the words
    /// before have set the variables. Without this call choices are offered, and else the shell offers files.
    void offer(std::string name, std::function<std::vector<Offer>()> values);

    /// Sets the variables. InvalidInput with kingpin's text; where a value is wrong, the error's `file` is the flag that
    /// it was given to, which toString() puts in front. --help, -h and --version are recognised, and two flags that want
    /// another page instead: --help-man, and --complete WORD..., which a shell's completion asks.
    Status parse(const std::vector<std::string>& arguments);
    bool helpWanted() const { return m_help; }
    bool versionWanted() const { return m_version; }

    /// The page that was asked for: as a rule help, 80–100 columns wide, defaults shown.
    std::string help() const;
    /// Name and present value of every flag, in order of declaration (/api/v1/status/flags).
    std::vector<std::pair<std::string, std::string>> values() const;

private:
    struct Flag {
        std::string name, help, defaultText;
        bool isBoolean = false, isRepeatable = false;
        bool hasLimits = false; ///< the error of a value names flag and limits, also where there is none
        std::vector<std::string> choices;
        std::function<Status(std::string_view)> set;
        std::function<std::string()> get;
    };

    enum class Page { Help, Manual, Completions };

    Flag& add(std::string name, std::string help, std::function<Status(std::string_view)> set, std::function<std::string()> get);
    static Status setValue(const Flag& flag, std::string_view value);
    /// arguments[i] starts with "--"; `i` moves on where the value is a word of its own.
    Status parseLong(const std::vector<std::string>& arguments, std::size_t& i, std::vector<std::string>& given);
    void complete(std::vector<std::string> typed);
    std::string manualPage() const;  ///< in roff's man macros
    std::string completions() const; ///< for the last of m_typed: a line each, the word, a tab and what it means

    std::string m_program, m_about, m_argumentsName, m_argumentsHelp;
    std::vector<Flag> m_flags;
    std::vector<std::string>* m_arguments = nullptr;
    bool m_help = false, m_version = false;
    Page m_page = Page::Help;
    std::map<std::string, std::function<std::vector<Offer>()>> m_offers;
    std::vector<std::string> m_typed; ///< the words of a command line that is being completed
};

} // namespace halab
