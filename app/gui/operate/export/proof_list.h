#pragma once

#include "export/target.h"

#include <QScrollArea>

class QGridLayout;
class QPushButton;

namespace halab::app {

/// The commands that prove an export, each beside what one will see.
class ProofList : public QScrollArea {
    Q_OBJECT

public:
    explicit ProofList(QWidget* parent = nullptr);
    void show(const std::vector<deploy::Proof>& proofs);
    /// All commands, a line each.
    QString text() const { return m_text; }

private:
    QWidget* m_rows = nullptr;
    QGridLayout* m_grid = nullptr;
    QPushButton* m_copy = nullptr;
    QString m_text;
};

} // namespace halab::app
