#pragma once

#include <QWidget>

class QPushButton;

namespace halab::app {

class LabAccess;
class WrapLabel;

/// Buttons for creating a silence on an Alertmanager, and for saving and importing all its silences in the file format
/// of amtool.
class SilenceTools : public QWidget {
    Q_OBJECT

public:
    explicit SilenceTools(LabAccess& controller, QWidget* parent = nullptr);

    /// Selects the Alertmanager that the buttons act on. Clears the status message if the node changes.
    void setNode(const QString& node);
    /// Disables all buttons, with `reason` as their tooltip. An empty reason enables them.
    void setDisabledReason(const QString& reason);
    void disableChanges(const QString& reason); ///< Disables creating and importing, but not saving.

    void saveTo(const QString& path);
    void importFrom(const QString& path);
    QString statusText() const; ///< Returns the result message of the last save or import.

Q_SIGNALS:
    void silencesChanged();

private:
    void openSilenceDialog();
    void chooseSaveFile();
    void chooseImportFile();
    void showStatus(const QString& text, bool isError = false);

    LabAccess& m_controller;
    QString m_node, m_lastFolder; ///< The Alertmanager's name, and the folder of the last file used.
    QPushButton* m_newButton = nullptr;
    QPushButton* m_saveButton = nullptr;
    QPushButton* m_importButton = nullptr;
    WrapLabel* m_statusLabel = nullptr;
};

} // namespace halab::app
