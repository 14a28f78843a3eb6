#pragma once

#include <QWidget>

class QPushButton;

namespace halab::app {

class LabAccess;
class WrapLabel;

/// What can be done with an Alertmanager's silences as a whole: a new one, all of them into a file, and back from it.
/// The files are those of amtool.
class SilenceTools : public QWidget {
    Q_OBJECT

public:
    explicit SilenceTools(LabAccess& controller, QWidget* parent = nullptr);

    void setNode(const QString& node); ///< forgets what was said about another
    void refuse(const QString& why); ///< nothing can be done now; empty: it can
    void refuseChanges(const QString& why); ///< they can only be saved

    void saveTo(const QString& path);
    void importFrom(const QString& path);
    QString said() const; ///< how the last saving or importing went

Q_SIGNALS:
    void changed(); ///< the Alertmanager has other silences now

private:
    void makeNew();
    void chooseSave();
    void chooseImport();
    void say(const QString& text, bool isError = false);

    LabAccess& m_controller;
    QString m_node, m_folder; ///< where the last file was
    QPushButton* m_new = nullptr;
    QPushButton* m_save = nullptr;
    QPushButton* m_import = nullptr;
    WrapLabel* m_said = nullptr;
};

} // namespace halab::app
