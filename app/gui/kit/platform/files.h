#pragma once

// File dialogs and the delivery of saved files. Other code works only with paths: in a browser, a chosen file is first
// copied into the tab's file system, and a written file becomes a download.

#include <QString>
#include <QStringList>

#include <functional>

class QWidget;

namespace halab::app {

struct FileDialogOptions {
    QString title;
    QString filters = {}; ///< The file type filters in Qt's syntax, such as "Logs (*.log *.txt);;All files (*)".
    QString initialPath = {}; ///< The folder to start in, or the suggested path of a new file.
    QString lastFolder = {}; ///< For chooseNewFolder() on the desktop: an earlier choice, which is proposed again.
};
using PathCallback = std::function<void(const QString& path)>;
using PathListCallback = std::function<void(const QStringList& paths)>;

// All dialogs return immediately. `onChosen` is called later, and only if the user chose something and `parent` still
// exists.

void chooseFile(QWidget* parent, const FileDialogOptions& options, const PathCallback& onChosen);
void chooseFiles(QWidget* parent, const FileDialogOptions& options, const PathListCallback& onChosen);
void chooseFolder(QWidget* parent, const FileDialogOptions& options, const PathCallback& onChosen);

/// Sets the callback for files and folders dropped on the window. Does nothing on the desktop, where Qt's drop events
/// deliver them.
void setDropHandler(QWidget* window, const PathListCallback& onDropped);

/// Asks where to save a new file. If the user enters no suffix, the selected filter's suffix is appended. A browser
/// shows no dialog, and `onChosen` gets a temporary path.
void chooseNewFile(QWidget* parent, const FileDialogOptions& options, const PathCallback& onChosen);
/// Chooses a folder to save into and passes its path to `onChosen`. The folder need not exist yet.
/// The desktop build shows a dialog and ignores `options.initialPath`.
/// The browser build shows no dialog and names the folder after `options.initialPath`. If that path is absolute, the
/// folder is stored at that path as well as being downloaded.
void chooseNewFolder(QWidget* parent, const FileDialogOptions& options, const PathCallback& onChosen);
/// Call this after writing `path`. In a browser, it downloads the file, or a folder as one zip.
void deliverSavedFile(const QString& path);

} // namespace halab::app
