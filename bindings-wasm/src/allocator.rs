//! An allocator that grows the memory by a fraction of its size.
//!
//! rlsf's own grows it by one page at a time. V8 may collect garbage whenever a large memory grows, so a call that
//! allocated 60 MB in small objects could run a thousand collections.

use std::{
    alloc::{GlobalAlloc, Layout},
    arch::wasm32::{memory_grow, memory_size},
    cell::UnsafeCell,
    ptr::{self, NonNull},
};

use rlsf::{FlexSource, FlexTlsf};

const PAGE_BYTES: usize = 1 << 16;
/// The memory grows by at least one part in this many, which also bounds the part that is never used.
const GROWTH_PARTS: usize = 8;

/// Adds pages to the memory. Each addition is a region of its own.
struct Pages;

// SAFETY: every region consists of new pages, which nothing else uses.
unsafe impl FlexSource for Pages {
    unsafe fn alloc(&mut self, min_size: usize) -> Option<NonNull<[u8]>> {
        let needed = min_size.div_ceil(PAGE_BYTES);
        grow(needed.max(memory_size(0) / GROWTH_PARTS)).or_else(|| grow(needed))
    }

    fn min_align(&self) -> usize {
        PAGE_BYTES
    }
}

/// Returns the new pages, or `None` if the memory cannot grow so far.
fn grow(pages: usize) -> Option<NonNull<[u8]>> {
    let first = memory_grow(0, pages);
    if first == usize::MAX {
        return None;
    }
    let start = NonNull::new(ptr::with_exposed_provenance_mut(first * PAGE_BYTES))?;
    Some(NonNull::slice_from_raw_parts(start, pages * PAGE_BYTES))
}

/// TLSF over the module's memory.
pub(crate) struct Allocator(UnsafeCell<FlexTlsf<Pages, u32, u32, 32, 32>>);

// SAFETY: without atomics, a module has only one thread.
#[cfg(not(target_feature = "atomics"))]
unsafe impl Sync for Allocator {}

impl Allocator {
    pub(crate) const fn new() -> Self {
        Self(UnsafeCell::new(FlexTlsf::new(Pages)))
    }
}

// SAFETY: there is one thread, and no method calls another, so each has exclusive access to the pool.
unsafe impl GlobalAlloc for Allocator {
    #[cfg_attr(hot_paths, optimize(speed))]
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        // SAFETY: see above.
        unsafe { &mut *self.0.get() }.allocate(layout).map_or(ptr::null_mut(), NonNull::as_ptr)
    }

    #[cfg_attr(hot_paths, optimize(speed))]
    unsafe fn dealloc(&self, block: *mut u8, layout: Layout) {
        // SAFETY: the caller passes a block of this allocator, with its alignment.
        unsafe { (*self.0.get()).deallocate(NonNull::new_unchecked(block), layout.align()) }
    }

    unsafe fn realloc(&self, block: *mut u8, layout: Layout, new_size: usize) -> *mut u8 {
        // SAFETY: the caller passes a block of this allocator, and a size that is valid for its alignment.
        let moved = unsafe {
            let layout = Layout::from_size_align_unchecked(new_size, layout.align());
            (*self.0.get()).reallocate(NonNull::new_unchecked(block), layout)
        };
        moved.map_or(ptr::null_mut(), NonNull::as_ptr)
    }
}
