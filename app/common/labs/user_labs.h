#pragma once

// Locates the user's own labs: the subfolders of one folder, which the GUI and the command line share.

#include <QString>
#include <QStringList>

namespace halab::app {

inline constexpr char userLabsEnvVariable[] = "HALAB_OWN_LABS";
inline constexpr qsizetype labsInFolderMax = 200;

/// Returns the folder of the user's own labs, which may not exist. HALAB_OWN_LABS takes precedence, then the folder
/// chosen in the GUI. The default is halab/own-labs in the user's data folder.
QString userLabsFolder();
/// Returns true if the user chose a folder for their own labs in the GUI, and that folder no longer exists. Returns
/// false if HALAB_OWN_LABS overrides the choice.
bool isUserLabsFolderMissing();
/// Saves `folder` in the settings as the folder of the user's own labs. An empty string restores the default.
void setUserLabsFolder(const QString& folder);

/// Returns the subfolders that look like labs or are unreadable, sorted by name. Stops at labsInFolderMax + 1 entries,
/// which signals that there are too many.
QStringList labFoldersIn(const QString& folder);
/// Returns the lab folders in userLabsFolder(). Empty if that is the folder of the built-in labs.
QStringList listUserLabs();

/// Returns a unique ID such as "own.first-steps". It derives from the folder name, so editing lab.yaml does not change
/// it. It has at most 80 characters: lowercase letters, digits, dashes and that one dot.
QString userLabId(const QString& labFolder);
/// Returns the name of a user's lab on the command line, normally its folder name. Returns userLabId() instead if the
/// folder name is not a valid lab name or is taken by a built-in lab.
QString userLabName(const QString& labFolder);
bool isUserLab(const QString& labFolder);

} // namespace halab::app
