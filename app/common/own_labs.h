#pragma once

// The folder of one's own labs: each folder in it is a lab. The window and the command line see the same one.

#include <QString>
#include <QStringList>

namespace halab::app {

inline constexpr char ownLabsVariable[] = "HALAB_OWN_LABS";
inline constexpr qsizetype labsInFolderMax = 200;

/// What the variable names, or else what was chosen in the window, or else a place in the user's data folder. It need
/// not exist.
QString ownLabsFolder();
/// It was chosen in the window, and is not there now.
bool isOwnLabsFolderLost();
/// Empty: the default again.
void keepOwnLabsFolder(const QString& folder);

/// The folders in `folder` that are meant as labs, also those that cannot be read, by name. One more than
/// labsInFolderMax at most, which says that there are too many.
QStringList labFoldersIn(const QString& folder);
/// The same of ownLabsFolder(); none where that is the folder of the program's labs.
QStringList ownLabFolders();

/// "own.first-steps". It goes by the folder's name, so no change of lab.yaml changes it, and no other lab has it.
/// Lowercase letters, digits, dashes and that one dot; 80 at most.
QString ownLabId(const QString& labFolder);
/// What the command line calls it: the name of its folder, or its id where that is unusual or one of the course.
QString ownLabName(const QString& labFolder);
bool isOwnLab(const QString& labFolder);

} // namespace halab::app
