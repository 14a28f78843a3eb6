#pragma once

#include "platform/storage.h"

#include <QFrame>

class QBoxLayout;

namespace halab::app {

class WrapLabel;

/// At the window's upper edge, once a browser has refused to keep something. It never takes the keyboard.
class StorageStrip : public QFrame {
    Q_OBJECT

public:
    explicit StorageStrip(QWidget* parent);

    void tell(StorageTrouble trouble);

Q_SIGNALS:
    void saveWanted();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    QBoxLayout* m_parts;
    WrapLabel* m_text;
};

} // namespace halab::app
