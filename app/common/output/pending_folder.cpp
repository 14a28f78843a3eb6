#include "common/output/pending_folder.h"

#include "host/world.h"

#include <QDir>
#include <QDirIterator>
#include <QFileInfo>

#include <sys/stat.h>
#include <utility>

namespace halab::app {

namespace {

/// Returns std::nullopt unless `path` is a regular file itself.
std::optional<unsigned> permissionsOfFile(const std::string& path)
{
    struct stat status { };
    return ::lstat(path.c_str(), &status) == 0 && S_ISREG(status.st_mode) ? std::optional(status.st_mode & 0777U)
                                                                          : std::nullopt;
}

} // namespace

PendingFolder::PendingFolder(const std::string& folder)
    : m_path(QDir(QString::fromStdString(folder)).absolutePath().toStdString())
{
}

std::optional<std::string> PendingFolder::readStored(const std::string& file) const
{
    const std::string path = m_path + '/' + file;
    if (!QFileInfo(QString::fromStdString(path)).isFile()) // Reading a pipe would block.
        return std::nullopt;
    auto bytes = makeMachineHost()->host().disk().read(path);
    return bytes ? std::optional(std::move(*bytes)) : std::nullopt;
}

std::optional<std::string> PendingFolder::read(const std::string& file) const
{
    const auto change = m_changes.find(file);
    return change != m_changes.end() ? change->second.after : readStored(file);
}

bool PendingFolder::isForeign(const std::string& file) const
{
    const QFileInfo info(QString::fromStdString(m_path + '/' + file));
    return !m_changes.contains(file) && (info.isSymLink() || (info.exists() && (!info.isFile() || !info.isReadable())));
}

void PendingFolder::write(const std::string& file, std::string bytes, unsigned permissions)
{
    const auto stored = permissionsOfFile(m_path + '/' + file);
    const bool keepsPermissions = stored && (permissions & ~*stored & S_IXUSR) == 0;
    Change change{.before = readStored(file),
        .after = std::move(bytes),
        .permissions = keepsPermissions ? std::nullopt : std::optional(permissions)};
    if (keepsPermissions && change.before == change.after)
        m_changes.erase(file);
    else
        m_changes[file] = std::move(change);
}

void PendingFolder::remove(const std::string& file)
{
    m_changes.erase(file);
    if (auto stored = readStored(file); stored || isForeign(file))
        m_changes[file] = {.before = std::move(stored), .after = std::nullopt};
}

std::map<std::string, unsigned> PendingFolder::listFiles(const std::string& subfolder) const
{
    std::map<std::string, unsigned> out;
    const auto root = QString::fromStdString(m_path + '/' + subfolder);
    for (QDirIterator walk(root, QDir::Files | QDir::Hidden, QDirIterator::Subdirectories); walk.hasNext();)
        if (const std::string path = walk.next().toStdString(); const auto permissions = permissionsOfFile(path))
            out[path.substr(m_path.size() + 1)] = *permissions;
    for (const auto& [file, change] : m_changes)
        if (file.starts_with(subfolder + '/') && change.permissions)
            out[file] = *change.permissions;
    return out;
}

void PendingFolder::removeAll(const std::string& subfolder)
{
    for (const auto& [file, permissions] : listFiles(subfolder))
        remove(file);
}

void PendingFolder::renameMachine(const std::string& formerName, const std::string& name)
{
    auto files = listFiles(formerName);
    files[formerName + ".env"] = permissionsOfFile(m_path + '/' + formerName + ".env").value_or(0644);
    for (const auto& [file, permissions] : files) {
        const std::string moved = name + file.substr(formerName.size());
        if (auto bytes = read(file); bytes && !read(moved)) {
            write(moved, std::move(*bytes), permissions);
            remove(file);
        }
    }
    m_formerNames[name] = formerName;
}

std::string PendingFolder::findOutdatedFile() const
{
    for (const auto& [file, change] : m_changes)
        if (readStored(file) != change.before)
            return file;
    return {};
}

} // namespace halab::app
