#pragma once

// An editable list of a node's command-line flags. Changes take effect at the node's next start.

#include "gui/inspector/configuration/draft.h"
#include "gui/inspector/configuration/flag_row.h"

#include <QWidget>

class QPushButton;
class QScrollArea;
class QVBoxLayout;

namespace halab::app {

class FlagList : public QWidget {
    Q_OBJECT

public:
    explicit FlagList(QWidget* parent = nullptr);

    /// Clears the list for another node. `showsUnsetFlags`, used for nodes without files, adds a row for every known
    /// flag.
    void begin(lab::NodeKind kind, bool isAll);
    void show(const Draft& draft);
    QList<FlagText> flags() const;
    /// Scrolls to the first row of the flag, if there is one.
    void goTo(const QString& name);
    int changed() const { return m_changed; } ///< Returns how many flags differ from the lab's.
    const QList<FlagRow*>& rows() const { return m_rows; }

Q_SIGNALS:
    void edited();
    void startWanted();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    FlagRow* addRow(const FlagText& flag);
    void rebuild(const QList<FlagText>& flags);
    void arrange();

    QMap<QString, FlagRow::Known> m_known; ///< All flags that this kind of node accepts, by name.
    bool m_isAll = false;
    int m_changed = 0;
    QList<FlagRow*> m_rows;
    QPushButton* m_add = nullptr;
    QScrollArea* m_area = nullptr;
    QWidget* m_inside = nullptr;
    QVBoxLayout* m_column = nullptr;
};

} // namespace halab::app
