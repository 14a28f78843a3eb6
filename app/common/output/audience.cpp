#include "common/output/audience.h"

#include "base/i18n.h"
#include "base/text.h"
#include "deploy/paths.h"
#include "host/disk.h"
#include "host/world.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <algorithm>

namespace halab::app {

bool isReadableByEveryone(const std::string& path)
{
    return QFileInfo(QString::fromStdString(path)).permission(QFile::ReadOther);
}

bool isReadableByEveryone(const deploy::Deployment& deployment, const std::string& folder)
{
    const auto isPrivate = [&](const SourceLocation& location) {
        const std::string path = deploy::resolvePath(folder, location.file);
        return QFileInfo::exists(QString::fromStdString(path)) && !isReadableByEveryone(path);
    };
    return std::ranges::none_of(deployment.servers, [&](const deploy::DeployedServer& server) {
        return isPrivate(server.location) ||
            std::ranges::any_of(server.files, [&](const auto& file) { return isPrivate(file.document.location); });
    });
}

Status makePrivateFolder(const std::string& folder)
{
    const auto path = QString::fromStdString(folder);
    if (QDir().mkpath(path) && QFile::setPermissions(path, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner))
        return {};
    return fail(ErrorKind::Io, formatText(I18n::tr("%1 cannot be made a private folder."), {folder}));
}

Status writeSecretFiles(const std::string& root, const std::map<std::string, std::string>& files)
{
    FileChanges changes;
    for (const auto& [name, content] : files) {
        const std::string path = deploy::resolvePath(root, name), folder = folderOf(path);
        if (QFileInfo(QString::fromStdString(folder)).isSymLink())
            return fail(ErrorKind::InvalidInput,
                formatText(
                    I18n::tr("%1 is a symbolic link, so no file is changed. Remove or rename the link."), {folder}));
        HALAB_TRY(makePrivateFolder(folder));
        changes.files[folder + "/.gitignore"] = {"*\n", 0600};
        changes.files[path] = {content, 0644};
    }
    return makeMachineHost()->host().disk().apply(changes);
}

} // namespace halab::app
