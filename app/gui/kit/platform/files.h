#pragma once

// File dialogs and the delivery of saved files. Other code works only with paths: in a browser, a chosen file is first
// copied into the tab's file system, and a written file becomes a download.

#include <QString>
#include <QStringList>

#include <functional>

class QWidget;

namespace halab::app {

struct FileQuestion {
    QString title;
    QString kinds = {}; ///< For example "Logs (*.log *.txt);;All files (*)".
    QString place = {}; ///< The folder to start in, or the suggested path of a new file.
};
using TakeFile = std::function<void(const QString& path)>;
using TakeFiles = std::function<void(const QStringList& paths)>;

// All dialogs return immediately. `onChosen` is called later, and only if the user chose something and `parent` still
// exists.

void chooseFile(QWidget* parent, const FileQuestion& question, const TakeFile& chosen);
void chooseFiles(QWidget* parent, const FileQuestion& question, const TakeFiles& chosen);
void chooseFolder(QWidget* parent, const FileQuestion& question, const TakeFile& chosen);

/// Sets the callback for files and folders dropped on the window. Does nothing on the desktop, where Qt's drop events
/// deliver them.
void takeDropped(QWidget* window, const TakeFiles& dropped);

/// Asks where to save a new file. A name without a suffix gets that of its filter.
void chooseNewFile(QWidget* parent, const FileQuestion& question, const TakeFile& chosen);
/// Like chooseNewFile(), for a folder that need not exist yet. `initialPath` suggests its name. If that is absolute,
/// the browser build retains the folder there in addition to the download.
void chooseNewFolder(QWidget* parent, const FileQuestion& question, const TakeFile& chosen);
/// Call this after writing `path`. In a browser, it downloads the file, or a folder as one zip.
void handOver(const QString& path);

} // namespace halab::app
