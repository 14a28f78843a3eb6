#include "redact/embedded_passwords.h"

#include "base/regex.h"
#include "base/text.h"
#include "redact/patterns.h"

#include <algorithm>
#include <array>
#include <string>

namespace halab::redact {

namespace {

constexpr std::size_t embeddedLengthMax = 300; ///< Keeps the work linear on very long lines.

/// The options with which some programs take a password.
struct PasswordOption {
    std::string_view programs, options; ///< In the form for isListed().
    std::string_view userSeparator = {}; ///< Precedes the password if the value starts with a user name.
    bool takesNextWord = true; ///< If false, the value must follow the option directly.
};

constexpr auto passwordOptions = std::to_array<PasswordOption>({
    {" curl ", " -u -U --user --proxy-user ", ":"},
    {" http https ", " -a --auth ", ":"},
    {" etcdctl ", " --user ", ":"},
    {" smbclient ", " -U --user ", "%"},
    {" mysql mysqladmin mysqlcheck mysqldump mariadb ", " -p ", {}, false},
    {" sshpass login mongo mongosh mongodump mongorestore cqlsh rabbitmqadmin ", " -p "},
    {" ipmitool sqlcmd pub sub ", " -P "}, // mosquitto_pub, mosquitto_sub
    {" redis valkey ", " -a --pass "},
    {" ldapsearch ldapmodify ldapwhoami ", " -w "},
    {" snmpget snmpwalk snmpbulkwalk ", " -c -A -X "},
});

/// Returns the shell word at `begin`, without its quotes.
TextRange findShellWord(std::string_view text, std::size_t begin)
{
    text = text.substr(0, std::min(text.size(), begin + embeddedLengthMax));
    text = text.substr(0, text.find("{{", begin)); // template actions must stay complete
    if (begin >= text.size())
        return {};
    if (text[begin] == '"' || text[begin] == '\'')
        return {begin + 1, findOrEnd(text, std::string{text[begin], '\n'}, begin + 1)};
    return {begin, findOrEnd(text, " \t\r\n\"'`;|", begin)};
}

/// Returns whether the command that `offset` is in names one of `programs`.
bool isArgumentOf(std::string_view text, std::size_t offset, std::string_view programs)
{
    const std::size_t length = std::min(offset, embeddedLengthMax);
    std::string before(text.substr(offset - length, length));
    replaceAll(before, "\\\n", " ");
    before.erase(0, before.find_last_of(";|\n") + 1);
    return std::ranges::any_of(splitAt(before, ' '), [&](const std::string& word) {
        return !word.contains("://") &&
            std::ranges::any_of(splitWords(word), [&](std::string_view part) { return isListed(programs, part); });
    });
}

TextRange findOptionPassword(std::string_view text, TextRange word)
{
    const auto written = word.slice(text);
    const auto option = written.starts_with("--") ? written : written.substr(0, 2);
    const std::size_t end = word.begin + option.size();
    const bool isSeparate = text.substr(end).starts_with(' ');
    TextRange value = findShellWord(text, end + (isSeparate || text.substr(end).starts_with('=') ? 1 : 0));
    if (value.empty() || (isSeparate && text[value.begin] == '-'))
        return {};
    if (isSeparate && isListed(" --password --passwd --token --api-key ", option) &&
        std::ranges::any_of(value.slice(text), [](char c) { return c < 'a' || c > 'z'; })) // not "--password instead"
        return value;
    for (const PasswordOption& row : passwordOptions) {
        if (!isListed(row.options, option) || (isSeparate && !row.takesNextWord) ||
            !isArgumentOf(text, word.begin, row.programs))
            continue;
        const auto separator = value.slice(text).find(row.userSeparator);
        if (separator == std::string_view::npos)
            return {};
        value.begin += separator + row.userSeparator.size();
        return value;
    }
    return {};
}

/// Handles "user:password@host" without a scheme, and Oracle's "user/password@host".
TextRange findConnectionPassword(std::string_view text, TextRange user)
{
    static const Regex database = *Regex::compile(R"(^(?:(?:tcp[46]?|unix)?\(|/|[\w.-]+(?::\d+\b|/)))");
    static const Regex host = *Regex::compile(R"(^[\w-]+(?:\.[\w-]+)*(?:$|[,;)\]}]))");
    const auto rest = text.substr(user.end, embeddedLengthMax);
    const auto connection = rest.substr(0, rest.find_first_of(" \t\r\n\"'`"));
    const auto at = connection.substr(0, connection.find("),")).rfind('@');
    if (at == std::string_view::npos || at < 2 || isListed(" mailto sip sips xmpp ", user.slice(text)))
        return {};
    const auto password = connection.substr(1, at - 1), address = connection.substr(at + 1);
    if (address.starts_with("sha256:") || password.contains("://") ||
        password.find_first_of(",[{") != std::string_view::npos)
        return {};
    const bool isPassword = connection.starts_with(':')
        ? database.matches(address) || (host.matches(address) && isDistinctive(password))
        : database.matches(address) && isDistinctive(password) && !password.contains('/');
    return isPassword ? TextRange{user.end + 1, user.end + at} : TextRange{};
}

} // namespace

TextRange findEmbeddedPassword(std::string_view text, TextRange word)
{
    if (text[word.begin] == '-')
        return word.end - word.begin > 1 ? findOptionPassword(text, word) : TextRange{};
    const auto rest = text.substr(word.end);
    return rest.starts_with(':') || rest.starts_with('/') ? findConnectionPassword(text, word) : TextRange{};
}

} // namespace halab::redact
