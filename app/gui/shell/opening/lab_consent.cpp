#include "gui/shell/opening/lab_consent.h"

#include <QCryptographicHash>
#include <QSettings>

#include <array>

namespace halab::app {

namespace {

const std::array<std::pair<Reach, QString>, 3>& reachSettingValues()
{
    static const std::array<std::pair<Reach, QString>, 3> values{{{Reach::Lab, QStringLiteral("lab")},
        {Reach::Loopback, QStringLiteral("loopback")}, {Reach::All, QStringLiteral("all")}}};
    return values;
}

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
    for (const auto& [reach, value] : reachSettingValues())
        if (stored == value)
            return reach;
    return std::nullopt;
}

void LabConsent::save(Reach reach) const
{
    QSettings().setValue(QStringLiteral("agreed/") + m_digest, reachSettingValues().at(std::size_t(reach)).second);
}

} // namespace halab::app
