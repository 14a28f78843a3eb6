#pragma once

// An editable list of a node's command-line flags. Changes take effect at the node's next start.

#include "gui/inspector/configuration/flag_row.h"
#include "gui/inspector/configuration/node_config_draft.h"

#include <QWidget>

class QPushButton;
class QScrollArea;
class QVBoxLayout;

namespace halab::app {

class FlagList : public QWidget {
    Q_OBJECT

public:
    explicit FlagList(QWidget* parent = nullptr);

    /// Clears the flag list before it shows another node. If `showsUnsetFlags` is true, the list gets a row for every
    /// known flag, even if the flag is not set. This is used for nodes without configuration files.
    void resetForNode(lab::NodeKind kind, bool showsUnsetFlags);
    void showDraft(const NodeConfigDraft& draft);
    QList<FlagText> flags() const;
    /// Scrolls to the first row of the flag, if there is one.
    void scrollToFlag(const QString& name);
    /// Returns how many flags in the editor differ from the node's original flags.
    int changedCount() const { return m_changedCount; }
    const QList<FlagRow*>& rows() const { return m_rows; }

Q_SIGNALS:
    void edited();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    FlagRow* addRow(const FlagText& flag);
    void rebuild(const QList<FlagText>& flags);
    void updateLayout();

    QMap<QString, FlagRow::FlagInfo> m_knownFlags; ///< All flags that this kind of node accepts, by name.
    bool m_showsUnsetFlags = false;
    int m_changedCount = 0;
    QList<FlagRow*> m_rows;
    QPushButton* m_addButton = nullptr;
    QScrollArea* m_scrollArea = nullptr;
    QWidget* m_rowContainer = nullptr;
    QVBoxLayout* m_rowLayout = nullptr;
};

} // namespace halab::app
