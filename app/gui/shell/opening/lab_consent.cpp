#include "gui/shell/opening/lab_consent.h"

#include <QCryptographicHash>
#include <QSettings>

namespace halab::app {

namespace {

/// In the order of Reach.
const QStringList reachSettingValues{QStringLiteral("lab"), QStringLiteral("loopback"), QStringLiteral("all")};

} // namespace

LabConsent::LabConsent(const lab::Exercise& exercise)
{
    QCryptographicHash hash(QCryptographicHash::Sha256);
    const auto add = [&](const std::string& text) {
        // the length prefix makes the boundaries part of the hash
        hash.addData(QByteArray::number(qulonglong(text.size())) + ':');
        hash.addData(QByteArray::fromStdString(text));
    };
    add(exercise.text);
    add(exercise.timing); // the timing affects the configurations
    for (const auto& node : exercise.nodes) {
        for (const auto& [path, text] : node.originalFiles) {
            add(path);
            add(text);
        }
    }
    m_digest = QString::fromLatin1(hash.result().toHex());
}

std::optional<Reach> LabConsent::load() const
{
    const auto stored = QSettings().value(QStringLiteral("agreed/") + m_digest).toString();
    const auto index = reachSettingValues.indexOf(stored);
    return index < 0 ? std::nullopt : std::optional(Reach(index));
}

void LabConsent::save(Reach reach) const
{
    QSettings().setValue(QStringLiteral("agreed/") + m_digest, reachSettingValues.at(qsizetype(reach)));
}

} // namespace halab::app
