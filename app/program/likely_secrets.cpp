#include "program/likely_secrets.h"

#include "deploy/placeholders.h"
#include "deploy/targets/secret_words.h"

#include <QRegularExpression>

namespace halab::app {

namespace likely_secrets_detail {

/// The nodes of a lab have names without dots, and no secret path.
bool holdsSecret(const Url& url)
{
    return url.host.find('.') == std::string::npos ? deploy::hasSecretPart(url) : deploy::isSecretAddress(url);
}

bool hasSecret(const QString& line)
{
    static const QRegularExpression setting(
        QStringLiteral(R"((?<![\w-])([\w-]++)["']?\s*+[:=]\s*+["']?(?=([^\s"',]{1,200})))"));
    static const QRegularExpression address(QStringLiteral(R"(\b[a-z]++://[^\s"'<>`]++)"));
    static const QRegularExpression made(
        QStringLiteral(R"(BEGIN [A-Z ]*PRIVATE KEY|\$2[aby]\$\d\d\$|Bearer [\w.~+/-]{8})"));
    for (const auto& found : setting.globalMatch(line)) {
        const auto key = found.captured(1).toLower().replace(u'-', u'_').toStdString();
        const auto value = found.captured(2).toStdString();
        const bool isSecret = deploy::isSecretField(key) || key == "authorization" || key.ends_with("secret");
        // An address is judged below, and a map by what it holds.
        const bool isPlain = value.find("://") == std::string::npos && value.find_first_of("{}#") != 0;
        if (isSecret && isPlain && !deploy::hasPlaceholder(value))
            return true;
    }
    for (const auto& found : address.globalMatch(line))
        if (const auto url = parseUrl(found.captured().toStdString()); url && holdsSecret(*url))
            return true;
    return line.contains(made);
}

} // namespace likely_secrets_detail

std::vector<int> linesWithSecrets(const std::string& text)
{
    std::vector<int> found;
    const auto lines = QString::fromStdString(text).split(u'\n');
    for (int i = 0; i < lines.size(); ++i)
        if (likely_secrets_detail::hasSecret(lines[i]))
            found.push_back(i + 1);
    return found;
}

} // namespace halab::app
