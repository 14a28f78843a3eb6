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
    const auto mapOf = [](const std::map<std::string, std::string>& files) {
        QCborMap map;
        for (const auto& [name, bytes] : files)
            map.insert(QString::fromStdString(name), QByteArray::fromStdString(bytes));
        return map;
    };
    return {{"title", m_title}, {"folder", m_folder}, {"texts", mapOf(m_texts)}, {"encoded", mapOf(m_encoded)},
        {"unread", listOf(m_unread)}, {"alone", listOf(m_alone)}};
}

Result<OwnFiles> OwnFiles::fromCbor(const QCborMap& record)
{
    OwnFiles out;
    out.m_title = record.value(QLatin1String("title")).toString();
    out.m_folder = record.value(QLatin1String("folder")).toString(); // release 1.4 stored neither this nor "encoded"
    for (const auto& [key, files] : {std::pair("texts", &out.m_texts), {"encoded", &out.m_encoded}}) {
        const auto map = record.value(QLatin1String(key)).toMap();
        for (const auto& name : map.keys())
            (*files)[name.toString().toStdString()] = map.value(name).toByteArray().toStdString();
    }
    if (out.m_texts.empty())
        return fail(ErrorKind::NotFound, "the record has no files");
    for (const QCborValue name : record.value(QLatin1String("unread")).toArray())
        out.m_unread.insert(name.toString().toStdString());
    for (const QCborValue name : record.value(QLatin1String("alone")).toArray())
        out.m_alone.insert(name.toString().toStdString());
    HALAB_TRY(out.analyze());
    return out;
}

} // namespace halab::app
