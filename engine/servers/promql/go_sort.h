#pragma once

// Sorts as Go 1.19's sort.Sort does: where elements are equal, their order is seen in answers, so that the steps must
// be the same. Pattern-defeating quicksort; up to twelve elements are sorted by insertion, which is stable.

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

namespace halab::promql {

template <class T, class Less>
class GoSorter {
public:
    GoSorter(std::vector<T>& data, Less less)
        : m_data(data)
        , m_less(less)
    {
    }

    void run()
    {
        if (m_data.size() > 1)
            sort(0, static_cast<Index>(m_data.size()), std::bit_width(m_data.size()));
    }

private:
    using Index = std::ptrdiff_t;
    enum class Hint { Unknown, Increasing, Decreasing };

    bool less(Index a, Index b) const
    {
        return m_less(m_data[static_cast<std::size_t>(a)], m_data[static_cast<std::size_t>(b)]);
    }
    void swap(Index a, Index b) { std::swap(m_data[static_cast<std::size_t>(a)], m_data[static_cast<std::size_t>(b)]); }

    void sort(Index a, Index b, int limit)
    {
        bool balanced = true;
        bool partitioned = true;
        while (b - a > insertionMax) {
            if (limit == 0) {
                heapSort(a, b);
                return;
            }
            if (!balanced) {
                breakPatterns(a, b);
                --limit;
            }
            auto [pivot, hint] = choosePivot(a, b);
            if (hint == Hint::Decreasing) {
                for (Index i = a, j = b - 1; i < j; ++i, --j)
                    swap(i, j);
                pivot = b - 1 - (pivot - a);
                hint = Hint::Increasing;
            }
            if (balanced && partitioned && hint == Hint::Increasing && sortedByFewSteps(a, b))
                return;
            if (a > 0 && !less(a - 1, pivot)) { // many equal ones
                a = partitionEqual(a, b, pivot);
                continue;
            }
            const auto length = b - a;
            const auto middle = partition(a, b, pivot, partitioned);
            const auto left = middle - a;
            const auto right = b - middle;
            balanced = std::min(left, right) >= length / 8;
            if (left < right) {
                sort(a, middle, limit);
                a = middle + 1;
            } else {
                sort(middle + 1, b, limit);
                b = middle;
            }
        }
        insertionSort(a, b);
    }

    void insertionSort(Index a, Index b)
    {
        for (auto i = a + 1; i < b; ++i)
            for (auto j = i; j > a && less(j, j - 1); --j)
                swap(j, j - 1);
    }

    void siftDown(Index root, Index end, Index first)
    {
        for (auto child = 2 * root + 1; child < end; child = 2 * root + 1) {
            if (child + 1 < end && less(first + child, first + child + 1))
                ++child;
            if (!less(first + root, first + child))
                return;
            swap(first + root, first + child);
            root = child;
        }
    }

    void heapSort(Index a, Index b)
    {
        const auto size = b - a;
        for (auto i = (size - 1) / 2; i >= 0; --i)
            siftDown(i, size, a);
        for (auto i = size - 1; i >= 0; --i) {
            swap(a, a + i);
            siftDown(0, i, a);
        }
    }

    /// Where the pivot comes to stand; `already` if nothing had to move.
    Index partition(Index a, Index b, Index pivot, bool& already)
    {
        swap(a, pivot);
        auto i = a + 1;
        auto j = b - 1;
        already = true;
        while (true) {
            while (i <= j && less(i, a))
                ++i;
            while (i <= j && !less(j, a))
                --j;
            if (i > j)
                break;
            already = false;
            swap(i, j);
            ++i;
            --j;
        }
        swap(j, a);
        return j;
    }

    /// Behind those that equal the pivot, of which none is less.
    Index partitionEqual(Index a, Index b, Index pivot)
    {
        swap(a, pivot);
        auto i = a + 1;
        auto j = b - 1;
        while (true) {
            while (i <= j && !less(a, i))
                ++i;
            while (i <= j && less(a, j))
                --j;
            if (i > j)
                return i;
            swap(i, j);
            ++i;
            --j;
        }
    }

    bool sortedByFewSteps(Index a, Index b)
    {
        constexpr int stepsMax = 5;
        constexpr Index shortestShifting = 50;
        auto i = a + 1;
        for (int step = 0; step < stepsMax; ++step) {
            while (i < b && !less(i, i - 1))
                ++i;
            if (i == b)
                return true;
            if (b - a < shortestShifting)
                return false;
            swap(i, i - 1);
            if (i - a >= 2)
                for (auto j = i - 1; j >= 1 && less(j, j - 1); --j)
                    swap(j, j - 1);
            if (b - i >= 2)
                for (auto j = i + 1; j < b && less(j, j - 1); ++j)
                    swap(j, j - 1);
        }
        return false;
    }

    void breakPatterns(Index a, Index b)
    {
        const auto length = b - a;
        if (length < 8)
            return;
        auto random = static_cast<std::uint64_t>(length);
        const auto modulus = std::uint64_t{1} << std::bit_width(static_cast<std::uint64_t>(length));
        const auto middle = a + length / 4 * 2 - 1;
        for (Index i = 0; i < 3; ++i) {
            random ^= random << 13;
            random ^= random >> 17;
            random ^= random << 5;
            auto other = static_cast<Index>(random & (modulus - 1));
            if (other >= length)
                other -= length;
            swap(middle + i, a + other);
        }
    }

    std::pair<Index, Hint> choosePivot(Index a, Index b)
    {
        constexpr Index shortestNinther = 50;
        constexpr int swapsMax = 12;
        const auto length = b - a;
        int swaps = 0;
        auto i = a + length / 4;
        auto j = a + length / 4 * 2;
        auto k = a + length / 4 * 3;
        if (length >= 8) {
            if (length >= shortestNinther) {
                i = median(i - 1, i, i + 1, swaps);
                j = median(j - 1, j, j + 1, swaps);
                k = median(k - 1, k, k + 1, swaps);
            }
            j = median(i, j, k, swaps);
        }
        return {j, swaps == 0 ? Hint::Increasing : swaps == swapsMax ? Hint::Decreasing : Hint::Unknown};
    }

    Index median(Index a, Index b, Index c, int& swaps) const
    {
        const auto order = [&](Index& x, Index& y) {
            if (less(y, x)) {
                std::swap(x, y);
                ++swaps;
            }
        };
        order(a, b);
        order(b, c);
        order(a, b);
        return b;
    }

    static constexpr Index insertionMax = 12;

    std::vector<T>& m_data;
    Less m_less;
};

template <class T, class Less>
void goSort(std::vector<T>& data, Less less) { GoSorter<T, Less>(data, less).run(); }

} // namespace halab::promql
