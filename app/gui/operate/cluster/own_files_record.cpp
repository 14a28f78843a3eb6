// Serializes OwnFiles to CBOR for the browser's per-tab storage.

#include "gui/operate/cluster/own_files.h"

#include <QCborArray>
#include <QCborMap>

namespace halab::app {

QCborMap OwnFiles::toCbor() const
{
    const auto listOf = [](const std::set<std::string>& names) {
        QCborArray list;
        for (const auto& name : names)
            list << QString::fromStdString(name);
        return list;
    };
    QCborMap texts;
    for (const auto& [name, text] : m_texts)
        texts.insert(QString::fromStdString(name), QByteArray::fromStdString(text));
    return {{"title", m_title}, {"texts", texts}, {"unread", listOf(m_unread)}, {"alone", listOf(m_alone)}};
}

Result<OwnFiles> OwnFiles::fromCbor(const QCborMap& record)
{
    OwnFiles out;
    out.m_title = record.value(QLatin1String("title")).toString();
    const auto texts = record.value(QLatin1String("texts")).toMap();
    if (texts.isEmpty())
        return fail(ErrorKind::NotFound, "the record has no files");
    for (const auto& name : texts.keys())
        out.m_texts[name.toString().toStdString()] = texts.value(name).toByteArray().toStdString();
    for (const QCborValue name : record.value(QLatin1String("unread")).toArray())
        out.m_unread.insert(name.toString().toStdString());
    for (const QCborValue name : record.value(QLatin1String("alone")).toArray())
        out.m_alone.insert(name.toString().toStdString());
    HALAB_TRY(out.analyze());
    return out;
}

} // namespace halab::app
