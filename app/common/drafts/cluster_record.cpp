#include "common/drafts/cluster_record.h"

#include "convert/imported_cluster.h"
#include "host/world.h"

#include <QStringList>

namespace halab::app::cluster_record {

QCborMap captureFiles(const std::string& labFolder, Files files, const QMap<QString, lab::NodeSettings>& nodes)
{
    Files originalTexts;
    for (const auto& node : nodes)
        for (const auto& file : node.files)
            originalTexts.emplace(file.text, file.given);
    for (auto& file : files)
        if (originalTexts.contains(file.second))
            file.second = originalTexts.at(file.second);
    return toCbor(convert::labFilesToSave(makeMachineHost()->host().disk(), labFolder, files));
}

QCborMap toCbor(const Files& files)
{
    QCborMap out;
    for (const auto& [path, text] : files)
        out.insert(QString::fromStdString(path), QByteArray::fromStdString(text));
    return out;
}

Files filesOf(const QCborMap& record, QLatin1String field)
{
    Files out;
    const auto files = record.value(field).toMap();
    for (const auto& path : files.keys()) {
        if (path.toString().split(u'/').contains(u".."))
            return {};
        out[path.toString().toStdString()] = files.value(path).toByteArray().toStdString();
    }
    return out;
}

} // namespace halab::app::cluster_record
