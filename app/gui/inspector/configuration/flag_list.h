#pragma once

// The flags that a node is started with. They are read at a start only, so a change waits for a restart.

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

    /// Another node. One without files also shows the flags that it was not given.
    void begin(lab::NodeKind kind, bool isAll);
    void show(const Draft& draft);
    QList<FlagText> flags() const;
    /// Brings this flag into sight if it is there.
    void goTo(const QString& name);
    int changed() const { return m_changed; } ///< how many differ from the lab's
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

    QMap<QString, FlagRow::Known> m_known; ///< all flags of the program
    bool m_isAll = false;
    int m_changed = 0;
    QList<FlagRow*> m_rows;
    QPushButton* m_add = nullptr;
    QScrollArea* m_area = nullptr;
    QWidget* m_inside = nullptr;
    QVBoxLayout* m_column = nullptr;
};

} // namespace halab::app
