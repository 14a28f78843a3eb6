#pragma once

// Files that the user chooses, and files that are written for him. Everybody else reads and writes paths: in a browser
// a chosen file is copied into the tab first, and one that was written becomes a download.

#include <QString>
#include <QStringList>

#include <functional>

class QWidget;

namespace halab::app {

struct FileQuestion {
    QString title;
    QString kinds = {}; ///< "Logs (*.log *.txt);;All files (*)"
    QString place = {}; ///< where to begin: a folder, or the path that is proposed for a new file
};
using TakeFile = std::function<void(const QString& path)>;
using TakeFiles = std::function<void(const QStringList& paths)>;

// All return at once. `chosen` comes later, only if something was chosen, and only while `parent` is there.

void chooseFile(QWidget* parent, const FileQuestion& question, const TakeFile& chosen);
void chooseFiles(QWidget* parent, const FileQuestion& question, const TakeFiles& chosen);
void chooseFolder(QWidget* parent, const FileQuestion& question, const TakeFile& chosen);

/// Files and folders that are dropped on the window. On a desktop Qt's own events bring them, and this does nothing.
void takeDropped(QWidget* window, const TakeFiles& dropped);

/// Where a new file is to be written. A name without an ending gets that of its kind.
void chooseNewFile(QWidget* parent, const FileQuestion& question, const TakeFile& chosen);
/// The same for a folder of files, which need not be there yet. `place` proposes its name; with a whole path a browser
/// keeps it there, beside the download.
void chooseNewFolder(QWidget* parent, const FileQuestion& question, const TakeFile& chosen);
/// All is written there. A browser now gives it to the user: a folder as one .zip.
void handOver(const QString& path);

} // namespace halab::app
